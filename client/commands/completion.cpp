// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The scripts only pass the words to `nesoi __complete`, and its offers to the shell. complete.cpp has the protocol.

#include "base/output.h"
#include "commands/common/options.h"

#include <algorithm>
#include <array>
#include <memory>
#include <string_view>

namespace nesoi::client
{

namespace
{

constexpr std::string_view bashScript = R"script(# Completion of nesoi for bash
_nesoi() {
    # Bash also splits words at "=" and ":". Join these parts again, and end the current word at the cursor.
    local rest=$COMP_LINE words=() starts=() lines=() i index typed
    for i in "${!COMP_WORDS[@]}"; do
        if [[ $i == 0 || $rest == [[:space:]]* ]]; then
            words+=('') starts+=("$i")
        fi
        rest=${rest#*"${COMP_WORDS[i]}"}
        words[${#words[@]} - 1]+=${COMP_WORDS[i]}
        if ((i == COMP_CWORD)); then
            index=$((${#words[@]} - 1))
            typed=${words[index]}
            local beyond=$((${#COMP_LINE} - ${#rest} - COMP_POINT))
            ((beyond <= 0 || beyond > ${#typed})) || typed=${typed:0:${#typed}-beyond}
        fi
    done
    words[index]=$typed
    words=("${words[@]//[\"\'\\]/}")
    mapfile -t lines < <("${words[0]/#\~/$HOME}" __complete "$index" -- "${words[@]}" 2>/dev/null </dev/null)

    COMPREPLY=()
    case ${lines[0]-} in
        files) compopt -o default ;;
        folders) compopt -o dirnames ;;
        program\ *)
            if declare -F _command_offset >/dev/null; then
                _command_offset "${starts[${lines[0]#* }]}"
            else
                compopt -o default
            fi
            ;;
        words)
            local kept=${words[index]%"${2-${COMP_WORDS[COMP_CWORD]}}"} # Bash replaces only the last part.
            lines=("${lines[@]%%$'\t'*}")
            lines=("${lines[@]#"$kept"}")
            COMPREPLY=("${lines[@]:1}")
            [[ ${COMPREPLY[0]-} != */ ]] || compopt -o nospace
            ;;
    esac
}
complete -F _nesoi nesoi
)script";

constexpr std::string_view zshScript = R"script(#compdef nesoi
# Completion of nesoi for zsh
_nesoi() {
    local -a given=("${(@Q)words}") lines whole unfinished
    given[CURRENT]=${(Q)PREFIX}
    lines=("${(@f)$("${given[1]/#\~/$HOME}" __complete $((CURRENT - 1)) -- "${given[@]}" 2>/dev/null </dev/null)}")
    case ${lines[1]} in
        files) compset -P '*='; _files ;;
        folders) compset -P '*='; _files -/ ;;
        program\ *)
            shift ${lines[1]#* } words
            ((CURRENT -= ${lines[1]#* }))
            _normal
            ;;
        words)
            shift lines
            whole=(${${lines:#*/}/$'\t'/:})
            unfinished=(${(M)lines:#*/})
            _describe nesoi whole -- unfinished -S ''
            ;;
        *) return 1 ;;
    esac
}
if [[ ${funcstack[1]} == _nesoi ]]; then
    _nesoi "$@"
else
    compdef _nesoi nesoi
fi
)script";

constexpr std::string_view fishScript = R"script(# Completion of nesoi for fish
function __nesoi_complete
    set -l before (commandline -opc)
    set -l token (commandline -ct)
    set -l typed (string unescape -- "$token")
    set -l program (string replace -r '^~' $HOME -- $before[1])
    type -q -- $program; or return
    set -l lines ($program __complete (count $before) -- $before "$typed" 2>/dev/null </dev/null)
    switch "$lines[1]"
        case files # Fish offers files for a command that it does not know.
            complete -C "__nesoi_files $token"
        case folders
            complete -C "__nesoi_files $token" | string match -r '.*/$'
        case 'program *'
            set -e before[1..(string split ' ' $lines[1])[2]]
            complete -C (string join ' ' -- (string escape -- $before) "$token")
        case words
            string join \n -- $lines[2..]
    end
end
complete -c nesoi -f -a '(__nesoi_complete)'
)script";

struct ShellScript {
    std::string_view shell;
    std::string_view text;
};

constexpr std::array<ShellScript, 3> shellScripts{{{"bash", bashScript}, {"zsh", zshScript}, {"fish", fishScript}}};

int printScript(const std::string &shell)
{
    const auto *script = std::ranges::find(shellScripts, shell, &ShellScript::shell);
    if (script == shellScripts.end())
        return logError(wrongValue("SHELL must be bash, zsh or fish", shell).text, WrongUsage);
    printBody(script->text);
    return Success;
}

} // namespace

Command makeCompletionCommand(CommonOptions & /*common*/)
{
    const auto shell = std::make_shared<std::string>();
    Command command;
    command.name = "completion";
    command.summary = "Prints a shell script that completes commands, options and paths";
    command.options = {{"SHELL", shell.get(), "bash, zsh or fish", {Completion::Kind::Words, {"bash", "zsh", "fish"}}}};
    command.examples = {{"Add it to the start-up file of bash", "nesoi completion bash >>~/.bashrc"}};
    command.usesNodes = false;
    command.run = [shell] { return printScript(*shell); };
    return command;
}

} // namespace nesoi::client
