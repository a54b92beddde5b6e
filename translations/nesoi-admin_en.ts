<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>ActionButton</name>
    <message>
        <source>%1 (%2)</source>
        <extracomment>Tooltip of a button: its function and its keyboard shortcut.</extracomment>
        <translation>%1 (%2)</translation>
    </message>
</context>
<context>
    <name>ErrorText</name>
    <message>
        <source>The text is empty. Start with { and }.</source>
        <translation>The text is empty. Start with { and }.</translation>
    </message>
    <message>
        <source>Expected a value: a string in &quot;quotes&quot;, a number, true, false, null, { } or [ ].</source>
        <translation>Expected a value: a string in &quot;quotes&quot;, a number, true, false, null, { } or [ ].</translation>
    </message>
    <message>
        <source>Expected a key in &quot;quotes&quot;.</source>
        <extracomment>The name of a member of a JSON object.</extracomment>
        <translation>Expected a key in &quot;quotes&quot;.</translation>
    </message>
    <message>
        <source>Expected a colon between the key and its value.</source>
        <translation>Expected a colon between the key and its value.</translation>
    </message>
    <message>
        <source>A comma or a closing bracket is missing before this.</source>
        <translation>A comma or a closing bracket is missing before this.</translation>
    </message>
    <message>
        <source>Remove this comma: nothing follows before the closing bracket.</source>
        <translation>Remove this comma: nothing follows before the closing bracket.</translation>
    </message>
    <message>
        <source>This bracket does not match the last opening bracket.</source>
        <translation>This bracket does not match the last opening bracket.</translation>
    </message>
    <message>
        <source>This bracket is never closed.</source>
        <translation>This bracket is never closed.</translation>
    </message>
    <message>
        <source>This string has no closing quote.</source>
        <translation>This string has no closing quote.</translation>
    </message>
    <message>
        <source>Write this character as an escape sequence, such as \t for a tab.</source>
        <translation>Write this character as an escape sequence, such as \t for a tab.</translation>
    </message>
    <message>
        <source>After a backslash, JSON allows only &quot; \ / b f n r t and u with four hexadecimal digits. Write a backslash itself as \\.</source>
        <translation>After a backslash, JSON allows only &quot; \ / b f n r t and u with four hexadecimal digits. Write a backslash itself as \\.</translation>
    </message>
    <message>
        <source>This is not a valid JSON number. If it is a string, put it in &quot;quotes&quot;.</source>
        <translation>This is not a valid JSON number. If it is a string, put it in &quot;quotes&quot;.</translation>
    </message>
    <message>
        <source>Only the words true, false and null are valid without quotes. Put any other text in &quot;quotes&quot;.</source>
        <translation>Only the words true, false and null are valid without quotes. Put any other text in &quot;quotes&quot;.</translation>
    </message>
    <message>
        <source>Unexpected text after the end of the JSON value.</source>
        <translation>Unexpected text after the end of the JSON value.</translation>
    </message>
    <message>
        <source>Expected an object in braces: { }.</source>
        <translation>Expected an object in braces: { }.</translation>
    </message>
    <message>
        <source>This is nested too deeply.</source>
        <translation>This is nested too deeply.</translation>
    </message>
    <message>
        <source>This number has too many digits to be stored exactly. Put it in &quot;quotes&quot;.</source>
        <translation>This number has too many digits to be stored exactly. Put it in &quot;quotes&quot;.</translation>
    </message>
    <message>
        <source>This key is used twice here. Choose another one.</source>
        <translation>This key is used twice here. Choose another one.</translation>
    </message>
    <message>
        <source>This duration must be longer than 0 seconds, and at most 10 years.</source>
        <translation>This duration must be longer than 0 seconds, and at most 10 years.</translation>
    </message>
    <message>
        <source>Expected a URL such as https://10.0.0.7:4322/nesoi, without spaces or “#”.</source>
        <translation>Expected a URL such as https://10.0.0.7:4322/nesoi, without spaces or “#”.</translation>
    </message>
    <message>
        <source>A secret has 16 to 256 characters. The secret of another web-hook cannot be copied.</source>
        <translation>A secret has 16 to 256 characters. The secret of another web-hook cannot be copied.</translation>
    </message>
    <message>
        <source>A rule needs the path of an application or a service, such as /app/shop, a whole collection such as /srv, or a prefix such as /app/shop*.</source>
        <translation>A rule needs the path of an application or a service, such as /app/shop, a whole collection such as /srv, or a prefix such as /app/shop*.</translation>
    </message>
    <message>
        <source>The field “config” is missing. It must hold the configuration.</source>
        <extracomment>Do not translate the word in quotes.</extracomment>
        <translation>The field “config” is missing. It must hold the configuration.</translation>
    </message>
    <message>
        <source>Add the field “%1”.</source>
        <translation>Add the field “%1”.</translation>
    </message>
    <message>
        <source>This must be the name of the resource. To change it, use More → Rename.</source>
        <translation>This must be the name of the resource. To change it, use More → Rename.</translation>
    </message>
    <message>
        <source>Endpoints must map names to strings, such as {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</source>
        <translation>Endpoints must map names to strings, such as {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</translation>
    </message>
    <message>
        <source>Expected true or false.</source>
        <translation>Expected true or false.</translation>
    </message>
    <message>
        <source>Expected a timestamp in UTC, such as &quot;2027-01-31 12:00:00&quot;.</source>
        <translation>Expected a timestamp in UTC, such as &quot;2027-01-31 12:00:00&quot;.</translation>
    </message>
    <message>
        <source>“config” must match the values in the application&apos;s file. Edit the file on the “Configuration” tab.</source>
        <extracomment>Do not translate &quot;config&quot;.</extracomment>
        <translation>“config” must match the values in the application&apos;s file. Edit the file on the “Configuration” tab.</translation>
    </message>
    <message>
        <source>The patches in “for” need a format with keys. Remove them, or choose another format.</source>
        <extracomment>Do not translate &quot;for&quot;.</extracomment>
        <translation>The patches in “for” need a format with keys. Remove them, or choose another format.</translation>
    </message>
    <message>
        <source>The file contains a character that its encoding, Latin-1, cannot represent. Remove it, or set “encoding” to utf-8 on the “Document” tab.</source>
        <extracomment>Do not translate &quot;encoding&quot;.</extracomment>
        <translation>The file contains a character that its encoding, Latin-1, cannot represent. Remove it, or set “encoding” to utf-8 on the “Document” tab.</translation>
    </message>
    <message>
        <source>%1 To keep the text as it is, choose the format “%2”.</source>
        <extracomment>%1: a sentence that says what is wrong. %2: such as &quot;YAML&quot;.</extracomment>
        <translation>%1 To keep the text as it is, choose the format “%2”.</translation>
    </message>
    <message>
        <source>This is %1, not JSON.</source>
        <translation>This is %1, not JSON.</translation>
    </message>
    <message>
        <source>JSON has no comments.</source>
        <translation>JSON has no comments.</translation>
    </message>
    <message>
        <source>Not valid as %1: %2.</source>
        <extracomment>%1: such as &quot;YAML&quot;. %2: the cause, in English.</extracomment>
        <translation>Not valid as %1: %2.</translation>
    </message>
    <message>
        <source>Schema, with the patch “%1” in “for”: %2.</source>
        <extracomment>%1: name of a patch. %2: in English, such as &quot;pool.max must be at most 100&quot;. Do not translate &quot;for&quot;.</extracomment>
        <translation>Schema, with the patch “%1” in “for”: %2.</translation>
    </message>
    <message>
        <source>Schema: %1.</source>
        <extracomment>%1: in English, such as &quot;pool.max must be at most 100&quot;.</extracomment>
        <translation>Schema: %1.</translation>
    </message>
    <message>
        <source>JSON file</source>
        <extracomment>A format. It keeps comments and white space, unlike the format &quot;JSON&quot;.</extracomment>
        <translation>JSON file</translation>
    </message>
    <message>
        <source>Plain text</source>
        <extracomment>A format: any text.</extracomment>
        <translation>Plain text</translation>
    </message>
    <message>
        <source>Nesoi reads YAML 1.2. Programs that read YAML 1.1, such as Spring and PyYAML, get another value. Write strings in quotes, and numbers as plain decimals.</source>
        <translation>Nesoi reads YAML 1.2. Programs that read YAML 1.1, such as Spring and PyYAML, get another value. Write strings in quotes, and numbers as plain decimals.</translation>
    </message>
    <message>
        <source>Nesoi and YAML 1.2 read %1, but programs that read YAML 1.1, such as Spring and PyYAML, get %2. Write strings in quotes, and numbers as plain decimals.</source>
        <extracomment>%1, %2: two values, such as 10 and 8.</extracomment>
        <translation>Nesoi and YAML 1.2 read %1, but programs that read YAML 1.1, such as Spring and PyYAML, get %2. Write strings in quotes, and numbers as plain decimals.</translation>
    </message>
    <message>
        <source>A word that begins with “!” is a tag, so Nesoi reads null, and PyYAML refuses the file. Put the value in quotes.</source>
        <translation>A word that begins with “!” is a tag, so Nesoi reads null, and PyYAML refuses the file. Put the value in quotes.</translation>
    </message>
    <message>
        <source>This “---” adds an empty document. Nesoi reads a list of documents, but Spring ignores the empty one. Remove the line.</source>
        <translation>This “---” adds an empty document. Nesoi reads a list of documents, but Spring ignores the empty one. Remove the line.</translation>
    </message>
    <message>
        <source>Spring can limit the document that begins here to a profile, but Nesoi always reads it. Use a separate application for each profile.</source>
        <translation>Spring can limit the document that begins here to a profile, but Nesoi always reads it. Use a separate application for each profile.</translation>
    </message>
    <message>
        <source>Nesoi reads one key with dots, so the schema&apos;s rules for that path do not apply. Spring reads nested keys. Write them nested.</source>
        <translation>Nesoi reads one key with dots, so the schema&apos;s rules for that path do not apply. Spring reads nested keys. Write them nested.</translation>
    </message>
    <message>
        <source>Nesoi cuts the comment from this value, but systemd and Python&apos;s configparser keep it. Move the comment to a line of its own.</source>
        <translation>Nesoi cuts the comment from this value, but systemd and Python&apos;s configparser keep it. Move the comment to a line of its own.</translation>
    </message>
    <message>
        <source>Nesoi keeps the “#” in this value, but the dotenv of Node.js ends the value there. Put the value in quotes.</source>
        <translation>Nesoi keeps the “#” in this value, but the dotenv of Node.js ends the value there. Put the value in quotes.</translation>
    </message>
    <message>
        <source>Nesoi keeps the backticks around this value, but the dotenv of Node.js removes them. Use quotes instead.</source>
        <translation>Nesoi keeps the backticks around this value, but the dotenv of Node.js removes them. Use quotes instead.</translation>
    </message>
    <message>
        <source>Nesoi reads only this value of the key. Other programs also read the one in line %L1, or refuse the file.</source>
        <translation>Nesoi reads only this value of the key. Other programs also read the one in line %L1, or refuse the file.</translation>
    </message>
    <message>
        <source>Nesoi merges this section with the one in line %L1. Other programs keep them apart, or refuse the file.</source>
        <translation>Nesoi merges this section with the one in line %L1. Other programs keep them apart, or refuse the file.</translation>
    </message>
    <message>
        <source>Nesoi keeps the backslash at the end of this line, but systemd continues the value in the next line. Write the value in one line.</source>
        <translation>Nesoi keeps the backslash at the end of this line, but systemd continues the value in the next line. Write the value in one line.</translation>
    </message>
    <message>
        <source>This line has a no-break space (U+00A0). It looks like a space, but Nesoi reads it as a part of the key or the value. Replace it with a space.</source>
        <translation>This line has a no-break space (U+00A0). It looks like a space, but Nesoi reads it as a part of the key or the value. Replace it with a space.</translation>
    </message>
    <message>
        <source>Nesoi reads this file as Unicode, but Java programs may read it as Latin-1. Write the characters outside of ASCII as \uXXXX.</source>
        <translation>Nesoi reads this file as Unicode, but Java programs may read it as Latin-1. Write the characters outside of ASCII as \uXXXX.</translation>
    </message>
    <message>
        <source>Nesoi skips the byte order mark of this file, but Java, Python&apos;s configparser and shells read it as text. Store the file without it.</source>
        <translation>Nesoi skips the byte order mark of this file, but Java, Python&apos;s configparser and shells read it as text. Store the file without it.</translation>
    </message>
    <message>
        <source>Further places of this kind: %L1.</source>
        <translation>Further places of this kind: %L1.</translation>
    </message>
    <message>
        <source>This change removes all keys of the configuration.</source>
        <translation>This change removes all keys of the configuration.</translation>
    </message>
</context>
<context>
    <name>HookTexts</name>
    <message>
        <source>The last attempt timed out.</source>
        <translation>The last attempt timed out.</translation>
    </message>
    <message>
        <source>The last attempt could not reach the receiver.</source>
        <translation>The last attempt could not reach the receiver.</translation>
    </message>
    <message>
        <source>In the last attempt, the TLS connection failed or was not trusted.</source>
        <translation>In the last attempt, the TLS connection failed or was not trusted.</translation>
    </message>
    <message>
        <source>In the last attempt, the node was not allowed to send to this address.</source>
        <extracomment>The operators of a node decide where it may send notifications.</extracomment>
        <translation>In the last attempt, the node was not allowed to send to this address.</translation>
    </message>
    <message>
        <source>The last response had status %1.</source>
        <extracomment>%1: an HTTP status, such as 503.</extracomment>
        <translation>The last response had status %1.</translation>
    </message>
    <message>
        <source>The next attempt is about to start.</source>
        <translation>The next attempt is about to start.</translation>
    </message>
    <message>
        <source>Next attempt in %1.</source>
        <extracomment>When a notification is sent again. %1: a duration, such as &quot;8 s&quot;.</extracomment>
        <translation>Next attempt in %1.</translation>
    </message>
    <message>
        <source>Idle</source>
        <extracomment>State of a web-hook, as a title: nothing has been delivered to it yet.</extracomment>
        <translation>Idle</translation>
    </message>
    <message>
        <source>Healthy</source>
        <extracomment>State of a web-hook, as a title.</extracomment>
        <translation>Healthy</translation>
    </message>
    <message>
        <source>Last Attempt Failed</source>
        <extracomment>State of a web-hook, as a title: a test was not received, and there is nothing else to send.</extracomment>
        <translation>Last Attempt Failed</translation>
    </message>
    <message>
        <source>Retrying</source>
        <extracomment>State of a web-hook, as a title: the last delivery failed and will be repeated.</extracomment>
        <translation>Retrying</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>State of a web-hook, as a title: deliveries have failed, and nothing is sent until there is a new change.</extracomment>
        <translation>Failing</translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Title if the state of a web-hook is unknown.</extracomment>
        <translation>Deliveries</translation>
    </message>
    <message numerus="yes">
        <source>%Ln attempt(s) in a row have failed.</source>
        <extracomment>How many deliveries to a web-hook have failed in a row.</extracomment>
        <translation>
            <numerusform>%Ln attempt in a row has failed.</numerusform>
            <numerusform>%Ln attempts in a row have failed.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing has been sent to this web-hook yet.</source>
        <translation>Nothing has been sent to this web-hook yet.</translation>
    </message>
    <message>
        <source>The last notification was received %1.</source>
        <comment>%1 is how long ago</comment>
        <translation>The last notification was received %1.</translation>
    </message>
    <message>
        <source>No notification is pending.</source>
        <translation>No notification is pending.</translation>
    </message>
    <message>
        <source>Deliveries have stopped until %1 changes or a test succeeds.</source>
        <extracomment>%1: the resource that a web-hook watches, such as &quot;/app/shop&quot;.</extracomment>
        <translation>Deliveries have stopped until %1 changes or a test succeeds.</translation>
    </message>
    <message>
        <source>The last attempt sent nothing, because the leader could not write to its disk.</source>
        <translation>The last attempt sent nothing, because the leader could not write to its disk.</translation>
    </message>
    <message>
        <source>Redirects are not followed. Enter the new address of the receiver.</source>
        <translation>Redirects are not followed. Enter the new address of the receiver.</translation>
    </message>
    <message>
        <source>The receiver requires a signature or a password. Compare the secret with the one that the receiver uses, or add a user and a password to the address.</source>
        <translation>The receiver requires a signature or a password. Compare the secret with the one that the receiver uses, or add a user and a password to the address.</translation>
    </message>
    <message>
        <source>The receiver responds, but not at this address. Correct the path in the address.</source>
        <translation>The receiver responds, but not at this address. Correct the path in the address.</translation>
    </message>
    <message>
        <source>The receiver was reached, but reported an error. Check its response below, and its log.</source>
        <translation>The receiver was reached, but reported an error. Check its response below, and its log.</translation>
    </message>
    <message>
        <source>The receiver must respond first and do slow work afterwards. If it already does, a firewall may be dropping the requests.</source>
        <translation>The receiver must respond first and do slow work afterwards. If it already does, a firewall may be dropping the requests.</translation>
    </message>
    <message>
        <source>Check that the receiver is running, that the host and port in its address are correct, and that no firewall blocks the nodes from reaching it.</source>
        <translation>Check that the receiver is running, that the host and port in its address are correct, and that no firewall blocks the nodes from reaching it.</translation>
    </message>
    <message>
        <source>The receiver needs a certificate for its host name, issued by a CA that the nodes trust.</source>
        <translation>The receiver needs a certificate for its host name, issued by a CA that the nodes trust.</translation>
    </message>
    <message>
        <source>Choose another receiver, or allow this one with the --hook-allow option of the nodes.</source>
        <translation>Choose another receiver, or allow this one with the --hook-allow option of the nodes.</translation>
    </message>
    <message>
        <source>Free up space on the leader&apos;s disk. See its log for details.</source>
        <translation>Free up space on the leader&apos;s disk. See its log for details.</translation>
    </message>
</context>
<context>
    <name>SecretDialog</name>
    <message>
        <source>New Token</source>
        <translation>New Token</translation>
    </message>
    <message>
        <source>Copy the token %1 now. It will not be shown again.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>Copy the token %1 now. It will not be shown again.</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>&amp;Copy and Close</translation>
    </message>
    <message>
        <source>The file was not saved: %1. Try again, or copy the token.</source>
        <extracomment>%1: the reason.</extracomment>
        <translation>The file was not saved: %1. Try again, or copy the token.</translation>
    </message>
    <message>
        <source>Only you can read the saved file. Use it with this command:</source>
        <translation>Only you can read the saved file. Use it with this command:</translation>
    </message>
    <message>
        <source>The file has no CA, so clients must already trust the nodes.</source>
        <translation>The file has no CA, so clients must already trust the nodes.</translation>
    </message>
    <message>
        <source>&amp;Save as Context File…</source>
        <translation>&amp;Save as Context File…</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>Console of Nesoi, the configuration and service discovery server.</source>
        <translation>Console of Nesoi, the configuration and service discovery server.</translation>
    </message>
    <message>
        <source>Connects to the cluster that these nodes belong to; one is enough.</source>
        <extracomment>Help text of the option --connect.</extracomment>
        <translation>Connects to the cluster that these nodes belong to; one is enough.</translation>
    </message>
    <message>
        <source>ADDRESS[,ADDRESS…]</source>
        <extracomment>Placeholder for the value of the option --connect.</extracomment>
        <translation>ADDRESS[,ADDRESS…]</translation>
    </message>
    <message>
        <source>Unexpected argument “%1”. See --help.</source>
        <extracomment>%1 is an unexpected argument on the command line.</extracomment>
        <translation>Unexpected argument “%1”. See --help.</translation>
    </message>
</context>
<context>
    <name>nesoi::Age</name>
    <message>
        <source>just now</source>
        <translation>just now</translation>
    </message>
    <message numerus="yes">
        <source>%n s ago</source>
        <extracomment>How long ago something happened. Keep it short: it is shown in a table column.</extracomment>
        <translation>
            <numerusform>%n s ago</numerusform>
            <numerusform>%n s ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n min ago</source>
        <translation>
            <numerusform>%n min ago</numerusform>
            <numerusform>%n min ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n h ago</source>
        <translation>
            <numerusform>%n h ago</numerusform>
            <numerusform>%n h ago</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) ago</source>
        <translation>
            <numerusform>%n day ago</numerusform>
            <numerusform>%n days ago</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 s</source>
        <extracomment>A duration: %1 is a number.</extracomment>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 h</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 d</translation>
    </message>
</context>
<context>
    <name>nesoi::ApiResponse</name>
    <message>
        <source>The node responded with %1 (%2).</source>
        <extracomment>%1 is an HTTP status code, such as 503. %2 is its name in English, such as &quot;Service Unavailable&quot;.</extracomment>
        <translation>The node responded with %1 (%2).</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationList</name>
    <message>
        <source>Applications</source>
        <translation>Applications</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filter by name</translation>
    </message>
    <message>
        <source>New Application…</source>
        <translation>New Application…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln application</numerusform>
            <numerusform>%Ln applications</numerusform>
        </translation>
    </message>
    <message>
        <source>No applications yet</source>
        <translation>No applications yet</translation>
    </message>
    <message>
        <source>An application has a name, and a configuration that its programs read and watch.</source>
        <translation>An application has a name, and a configuration that its programs read and watch.</translation>
    </message>
    <message>
        <source>The filter searches only names. A name must contain all the words.</source>
        <translation>The filter searches only names. A name must contain all the words.</translation>
    </message>
    <message>
        <source>Reading applications…</source>
        <translation>Reading applications…</translation>
    </message>
    <message>
        <source>Applications appear as soon as a node can be reached.</source>
        <translation>Applications appear as soon as a node can be reached.</translation>
    </message>
    <message>
        <source>Only Failing</source>
        <translation>Only Failing</translation>
    </message>
    <message>
        <source>No application is known to be failing</source>
        <translation>No application is known to be failing</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationModel</name>
    <message>
        <source>Name</source>
        <extracomment>Title of a column: the name of an application.</extracomment>
        <translation>Name</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when it was last changed.</extracomment>
        <translation>Updated</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>Instances</translation>
    </message>
    <message>
        <source>How many instances serve with the application.</source>
        <translation>How many instances serve with the application.</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>Format</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationsPage</name>
    <message>
        <source>Applications</source>
        <translation>Applications</translation>
    </message>
    <message>
        <source>&amp;New Application…</source>
        <translation>&amp;New Application…</translation>
    </message>
    <message>
        <source>Show Its &amp;Web-hooks</source>
        <translation>Show Its &amp;Web-hooks</translation>
    </message>
    <message>
        <source>No application selected</source>
        <translation>No application selected</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>Choose one in the list to see and edit it.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s) selected</source>
        <translation>
            <numerusform>%Ln application selected</numerusform>
            <numerusform>%Ln applications selected</numerusform>
        </translation>
    </message>
    <message>
        <source>New &amp;Token for This Application…</source>
        <translation>New &amp;Token for This Application…</translation>
    </message>
    <message>
        <source>Delete Schema…</source>
        <translation>Delete Schema…</translation>
    </message>
</context>
<context>
    <name>nesoi::BannerView</name>
    <message>
        <source>Note</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Note</translation>
    </message>
    <message>
        <source>Done</source>
        <extracomment>Read out by screen readers before a message about a success.</extracomment>
        <translation>Done</translation>
    </message>
    <message>
        <source>Warning</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Warning</translation>
    </message>
    <message>
        <source>Error</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Error</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>Read out by screen readers. %1 is a word such as &quot;Error&quot;, %2 the message.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Dismiss (Esc)</source>
        <extracomment>Tool tip of the button that closes a message.</extracomment>
        <translation>Dismiss (Esc)</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Dismiss</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more message(s)</source>
        <extracomment>Button in a message: shows the next of the hidden ones.</extracomment>
        <translation>
            <numerusform>%Ln more message</numerusform>
            <numerusform>%Ln more messages</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSearchBar</name>
    <message>
        <source>Time range</source>
        <translation>Time range</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>Any time</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Today</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>Yesterday</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Last 7 days</translation>
    </message>
    <message>
        <source>Start of the time range</source>
        <translation>Start of the time range</translation>
    </message>
    <message>
        <source>End of the time range</source>
        <translation>End of the time range</translation>
    </message>
    <message>
        <source>Filter by any word, or like this: %1</source>
        <extracomment>%1: an example of a filter.</extracomment>
        <translation>Filter by any word, or like this: %1</translation>
    </message>
    <message>
        <source>Filter by path, author, key or reason</source>
        <translation>Filter by path, author, key or reason</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSet</name>
    <message>
        <source>Order of the keys</source>
        <translation>Order of the keys</translation>
    </message>
    <message>
        <source>Order in %1</source>
        <translation>Order in %1</translation>
    </message>
    <message>
        <source>The whole resource</source>
        <translation>The whole resource</translation>
    </message>
    <message>
        <source>File</source>
        <translation>File</translation>
    </message>
    <message>
        <source>This choice makes line %L1 of the file invalid. Choose the changes around that line together.</source>
        <translation>This choice makes line %L1 of the file invalid. Choose the changes around that line together.</translation>
    </message>
    <message>
        <source>This choice is not valid: %1</source>
        <translation>This choice is not valid: %1</translation>
    </message>
    <message>
        <source>Line %L1</source>
        <translation>Line %L1</translation>
    </message>
    <message>
        <source>%1 (differs from the file)</source>
        <extracomment>%1: a key such as &quot;config.pool.max&quot;.</extracomment>
        <translation>%1 (differs from the file)</translation>
    </message>
    <message>
        <source>This choice makes the file invalid. Choose adjacent changes together.</source>
        <translation>This choice makes the file invalid. Choose adjacent changes together.</translation>
    </message>
    <message>
        <source>The format of the file cannot hold the chosen value of “%1”. Leave out that change, or choose the change of the file, too.</source>
        <translation>The format of the file cannot hold the chosen value of “%1”. Leave out that change, or choose the change of the file, too.</translation>
    </message>
    <message>
        <source>This choice has a character that the file&apos;s encoding, Latin-1, cannot represent. Leave out that change, or choose the change of the encoding, too.</source>
        <translation>This choice has a character that the file&apos;s encoding, Latin-1, cannot represent. Leave out that change, or choose the change of the encoding, too.</translation>
    </message>
    <message>
        <source>The file sets “%1” several times, so it is not clear which line to change. Leave out that change, and edit the file.</source>
        <translation>The file sets “%1” several times, so it is not clear which line to change. Leave out that change, and edit the file.</translation>
    </message>
    <message>
        <source>A YAML anchor shares the value of “%1” with other keys. Choose their changes together.</source>
        <translation>A YAML anchor shares the value of “%1” with other keys. Choose their changes together.</translation>
    </message>
    <message>
        <source>This choice adds or removes only a part of a document of the file. Choose the changes around its line “---” together.</source>
        <translation>This choice adds or removes only a part of a document of the file. Choose the changes around its line “---” together.</translation>
    </message>
    <message>
        <source>The layout of the file leaves no place for the chosen value of “%1”. Choose all changes of the file, or edit it.</source>
        <translation>The layout of the file leaves no place for the chosen value of “%1”. Choose all changes of the file, or edit it.</translation>
    </message>
    <message>
        <source>Comments, order and layout</source>
        <extracomment>A change of a file that changes no value.</extracomment>
        <translation>Comments, order and layout</translation>
    </message>
    <message>
        <source>Create the resource</source>
        <translation>Create the resource</translation>
    </message>
    <message>
        <source>All patches</source>
        <translation>All patches</translation>
    </message>
    <message>
        <source>Patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Patch for %1</translation>
    </message>
    <message>
        <source>%1 (patch for %2)</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. %2: name of a host or a label.</extracomment>
        <translation>%1 (patch for %2)</translation>
    </message>
    <message>
        <source>Versions of secrets</source>
        <translation>Versions of secrets</translation>
    </message>
    <message>
        <source>%1 (not in the configuration)</source>
        <extracomment>A key that is in the document of an application, but not in its configuration.</extracomment>
        <translation>%1 (not in the configuration)</translation>
    </message>
    <message>
        <source>Spelling of the patches</source>
        <translation>Spelling of the patches</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeView</name>
    <message>
        <source>secret</source>
        <extracomment>A note on a change: it has a password or a key.</extracomment>
        <translation>secret</translation>
    </message>
    <message>
        <source>for some hosts</source>
        <extracomment>A note on a change: it only applies to certain hosts.</extracomment>
        <translation>for some hosts</translation>
    </message>
    <message>
        <source>List of changes</source>
        <translation>List of changes</translation>
    </message>
    <message>
        <source>Choose &amp;All Changes</source>
        <translation>Choose &amp;All Changes</translation>
    </message>
    <message>
        <source>Choose &amp;No Change</source>
        <translation>Choose &amp;No Change</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes are chosen.</source>
        <translation>%L1 of %L2 changes are chosen.</translation>
    </message>
    <message>
        <source>left out before</source>
        <extracomment>A note on a change: the user has cleared its checkbox in an earlier review.</extracomment>
        <translation>left out before</translation>
    </message>
    <message>
        <source>Key</source>
        <extracomment>Title of a column with the keys of a configuration.</extracomment>
        <translation>Key</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangesPage</name>
    <message>
        <source>Then</source>
        <translation>Then</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Now</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Changes</translation>
    </message>
    <message>
        <source>&amp;Compare With Now…</source>
        <extracomment>Button: asks for an earlier point in time.</extracomment>
        <translation>&amp;Compare With Now…</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Difference</translation>
    </message>
    <message>
        <source>What this change did</source>
        <translation>What this change did</translation>
    </message>
    <message>
        <source>What is different now</source>
        <translation>What is different now</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges a change that was lost with the current version.</extracomment>
        <translation>&amp;Merge…</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Brings an old version back.</extracomment>
        <translation>&amp;Restore…</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Export</translation>
    </message>
    <message>
        <source>JSON Lines (*.jsonl)</source>
        <extracomment>Kinds of files. &quot;JSON Lines&quot; is the name of a format.</extracomment>
        <translation>JSON Lines (*.jsonl)</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>Text (*.txt)</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 could not be written</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) were exported</source>
        <translation>
            <numerusform>%Ln change was exported</numerusform>
            <numerusform>%Ln changes were exported</numerusform>
        </translation>
    </message>
    <message>
        <source>The list is paused and does not show new changes.</source>
        <translation>The list is paused and does not show new changes.</translation>
    </message>
    <message>
        <source>Who changed what. Select two versions of a resource to compare them, or several changes to undo them.</source>
        <translation>Who changed what. Select two versions of a resource to compare them, or several changes to undo them.</translation>
    </message>
    <message>
        <source>Con&amp;tinue</source>
        <extracomment>Button: the list no longer follows changes.</extracomment>
        <translation>Con&amp;tinue</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pause</translation>
    </message>
    <message>
        <source>Restores this version. Shows the difference before anything is sent.</source>
        <translation>Restores this version. Shows the difference before anything is sent.</translation>
    </message>
    <message>
        <source>&amp;Undo…</source>
        <extracomment>Undoes the selected changes.</extracomment>
        <translation>&amp;Undo…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xport…</translation>
    </message>
    <message>
        <source>Some selected changes will not be undone, because later changes to the same resource are not selected.</source>
        <translation>Some selected changes will not be undone, because later changes to the same resource are not selected.</translation>
    </message>
    <message>
        <source>Writes the listed changes to a file, including older ones</source>
        <translation>Writes the listed changes to a file, including older ones</translation>
    </message>
    <message>
        <source>&amp;Load All</source>
        <extracomment>Button: reads the whole history.</extracomment>
        <translation>&amp;Load All</translation>
    </message>
    <message>
        <source>Show h&amp;osts</source>
        <translation>Show h&amp;osts</translation>
    </message>
    <message>
        <source>Each instance updates its host record when it gets a new configuration</source>
        <translation>Each instance updates its host record when it gets a new configuration</translation>
    </message>
    <message>
        <source>State at</source>
        <extracomment>Label before a date and a time.</extracomment>
        <translation>State at</translation>
    </message>
    <message>
        <source>The history no longer has that change</source>
        <translation>The history no longer has that change</translation>
    </message>
    <message>
        <source>Compare an earlier state with now</source>
        <translation>Compare an earlier state with now</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Compare</translation>
    </message>
    <message>
        <source>Lists what was different at an earlier time, and lets you restore it</source>
        <translation>Lists what was different at an earlier time, and lets you restore it</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) selected</source>
        <translation>
            <numerusform>%Ln change selected</numerusform>
            <numerusform>%Ln changes selected</numerusform>
        </translation>
    </message>
    <message>
        <source>A change on another node has overwritten this one.</source>
        <translation>A change on another node has overwritten this one.</translation>
    </message>
    <message>
        <source>Apply &amp;Again…</source>
        <extracomment>Button: repeats a change that another one has overwritten.</extracomment>
        <translation>Apply &amp;Again…</translation>
    </message>
    <message>
        <source>Undoes the selected changes, and keeps the later ones. Shows the differences before anything is sent.</source>
        <translation>Undoes the selected changes, and keeps the later ones. Shows the differences before anything is sent.</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterClient</name>
    <message>
        <source>Cannot reach any node of the cluster.</source>
        <translation>Cannot reach any node of the cluster.</translation>
    </message>
    <message>
        <source>%1 responds, but it is not a Nesoi node.</source>
        <translation>%1 responds, but it is not a Nesoi node.</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster, “%2”.</source>
        <translation>%1 belongs to another cluster, “%2”.</translation>
    </message>
    <message>
        <source>No address of a node is known.</source>
        <translation>No address of a node is known.</translation>
    </message>
    <message>
        <source>The connection to the node was lost before it responded.</source>
        <translation>The connection to the node was lost before it responded.</translation>
    </message>
    <message>
        <source>Nothing was sent, because the connection is read-only.</source>
        <translation>Nothing was sent, because the connection is read-only.</translation>
    </message>
    <message>
        <source>%1 is cut off from the majority of its cluster.</source>
        <extracomment>%1 is the address of a node, which cannot reach more than half of the members.</extracomment>
        <translation>%1 is cut off from the majority of its cluster.</translation>
    </message>
    <message>
        <source>%1 may have outdated data.</source>
        <extracomment>%1 is the address of a node.</extracomment>
        <translation>%1 may have outdated data.</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterMap</name>
    <message>
        <source>Map of the cluster</source>
        <translation>Map of the cluster</translation>
    </message>
    <message>
        <source>Offline. This was the state %1 ago.</source>
        <extracomment>%1 is a duration, such as &quot;3 minutes&quot;</extracomment>
        <translation>Offline. This was the state %1 ago.</translation>
    </message>
    <message>
        <source>The table below lists the same nodes.</source>
        <translation>The table below lists the same nodes.</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <extracomment>Button of a map</extracomment>
        <translation>Zoom in</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <extracomment>Button of a map</extracomment>
        <translation>Zoom out</translation>
    </message>
    <message>
        <source>Show all nodes</source>
        <extracomment>Button of a map</extracomment>
        <translation>Show all nodes</translation>
    </message>
</context>
<context>
    <name>nesoi::CommandPalette</name>
    <message>
        <source>Command palette</source>
        <translation>Command palette</translation>
    </message>
    <message>
        <source>Find an application, a service, a command…</source>
        <translation>Find an application, a service, a command…</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Find</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>Results</translation>
    </message>
    <message>
        <source>No matches. Try fewer letters.</source>
        <extracomment>Shown in the command palette if no command and no resource matches the text.</extracomment>
        <translation>No matches. Try fewer letters.</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareDialog</name>
    <message>
        <source>Differences: %1 of %2 are shown. Equal: %3.</source>
        <translation>Differences: %1 of %2 are shown. Equal: %3.</translation>
    </message>
    <message>
        <source>Comparing…</source>
        <translation>Comparing…</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>Connecting to %1…</translation>
    </message>
    <message>
        <source>only in %1</source>
        <extracomment>A resource exists only there. %1: name of a cluster or a file, or a time.</extracomment>
        <translation>only in %1</translation>
    </message>
    <message>
        <source>different</source>
        <extracomment>A resource exists in two clusters, but with different contents.</extracomment>
        <translation>different</translation>
    </message>
    <message>
        <source>All differences</source>
        <translation>All differences</translation>
    </message>
    <message>
        <source>Copy to %1</source>
        <extracomment>Title of a dialog. %1: name of a cluster.</extracomment>
        <translation>Copy to %1</translation>
    </message>
    <message>
        <source>Compare %1 With %2</source>
        <extracomment>Title of a dialog. Both are names of clusters or files, or times.</extracomment>
        <translation>Compare %1 With %2</translation>
    </message>
    <message>
        <source>Which differences are shown</source>
        <translation>Which differences are shown</translation>
    </message>
    <message>
        <source>Filter by path</source>
        <translation>Filter by path</translation>
    </message>
    <message>
        <source>&amp;Hosts</source>
        <translation>&amp;Hosts</translation>
    </message>
    <message>
        <source>The hosts of two clusters always differ</source>
        <translation>The hosts of two clusters always differ</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Resource</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Difference</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Differences</translation>
    </message>
    <message>
        <source>Copy to %1…</source>
        <translation>Copy to %1…</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>This connection is read-only</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent</source>
        <translation>Shows the difference before anything is sent</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Close</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>The file is incomplete: its field “gaps” lists what is missing.</translation>
    </message>
    <message>
        <source>%1 could not be read. %2</source>
        <extracomment>%1: name of a cluster or a file, or a time. %2: a sentence.</extracomment>
        <translation>%1 could not be read. %2</translation>
    </message>
    <message>
        <source>Restore %1 to Its State at %2</source>
        <extracomment>Title of a dialog. %1: name of a cluster. %2: a time.</extracomment>
        <translation>Restore %1 to Its State at %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) restored in %1</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>%Ln resource restored in %1</numerusform>
            <numerusform>%Ln resources restored in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) copied to %1</source>
        <translation>
            <numerusform>%Ln resource copied to %1</numerusform>
            <numerusform>%Ln resources copied to %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. The “Undo” button is in the main window.</source>
        <extracomment>%1: what was done.</extracomment>
        <translation>%1. The “Undo” button is in the main window.</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Button: brings back the earlier versions of the selected resources.</extracomment>
        <translation>&amp;Restore…</translation>
    </message>
    <message>
        <source>Not compared, because you may read them on only one side: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>Not compared, because you may read them on only one side: %1</translation>
    </message>
    <message>
        <source>%1 does not exist.</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>%1 does not exist.</translation>
    </message>
    <message>
        <source>Differences: %L1. Schemas and web-hooks are not compared.</source>
        <translation>Differences: %L1. Schemas and web-hooks are not compared.</translation>
    </message>
    <message>
        <source>The chosen keys were copied to %1</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>The chosen keys were copied to %1</translation>
    </message>
    <message>
        <source>&amp;Try Again</source>
        <translation>&amp;Try Again</translation>
    </message>
    <message>
        <source>Cannot reach %1</source>
        <extracomment>%1: name of a cluster, or address of a node.</extracomment>
        <translation>Cannot reach %1</translation>
    </message>
    <message>
        <source>Nothing was compared</source>
        <translation>Nothing was compared</translation>
    </message>
    <message>
        <source>Schemas and web-hooks are not compared.</source>
        <translation>Schemas and web-hooks are not compared.</translation>
    </message>
    <message>
        <source>Tokens, policies, secrets and rollouts are not compared.</source>
        <translation>Tokens, policies, secrets and rollouts are not compared.</translation>
    </message>
    <message>
        <source>The two applications are equal</source>
        <translation>The two applications are equal</translation>
    </message>
    <message>
        <source>No difference matches the filters</source>
        <translation>No difference matches the filters</translation>
    </message>
    <message>
        <source>No differences, but not everything could be compared</source>
        <translation>No differences, but not everything could be compared</translation>
    </message>
    <message>
        <source>Only the hosts differ</source>
        <translation>Only the hosts differ</translation>
    </message>
    <message>
        <source>No application matches %1 or %2</source>
        <extracomment>Both are patterns for names, such as staging-*.</extracomment>
        <translation>No application matches %1 or %2</translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln pair(s) of applications</source>
        <translation>
            <numerusform>Equal: %Ln pair of applications</numerusform>
            <numerusform>Equal: %Ln pairs of applications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each node</source>
        <translation>
            <numerusform>Equal: %Ln resource on each node</numerusform>
            <numerusform>Equal: %Ln resources on each node</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each side</source>
        <translation>
            <numerusform>Equal: %Ln resource on each side</numerusform>
            <numerusform>Equal: %Ln resources on each side</numerusform>
        </translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filter by name</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Application</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareWithDialog</name>
    <message>
        <source>Compare With a File</source>
        <translation>Compare With a File</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>All files (*)</translation>
    </message>
    <message>
        <source>Compare %1 With</source>
        <extracomment>Title of a dialog. %1: name of a cluster or an application. The user then chooses another one.</extracomment>
        <translation>Compare %1 With</translation>
    </message>
    <message>
        <source>&amp;Saved connection, or address of a node</source>
        <translation>&amp;Saved connection, or address of a node</translation>
    </message>
    <message>
        <source>&amp;File…</source>
        <extracomment>Button: compares the cluster with an exported file.</extracomment>
        <translation>&amp;File…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancel</translation>
    </message>
    <message>
        <source>&amp;Compare</source>
        <translation>&amp;Compare</translation>
    </message>
    <message>
        <source>&amp;Application</source>
        <translation>&amp;Application</translation>
    </message>
    <message>
        <source>Each pattern must be a valid name with exactly one *.</source>
        <translation>Each pattern must be a valid name with exactly one *.</translation>
    </message>
    <message>
        <source>The two patterns must differ.</source>
        <translation>The two patterns must differ.</translation>
    </message>
    <message>
        <source>&amp;Pairs of applications in this cluster</source>
        <translation>&amp;Pairs of applications in this cluster</translation>
    </message>
    <message>
        <source>Pattern for the left side</source>
        <translation>Pattern for the left side</translation>
    </message>
    <message>
        <source>Pattern for the right side</source>
        <translation>Pattern for the right side</translation>
    </message>
    <message>
        <source>The * stands for the part of the name that both applications of a pair share.</source>
        <translation>The * stands for the part of the name that both applications of a pair share.</translation>
    </message>
</context>
<context>
    <name>nesoi::Comparisons</name>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 could not be read</translation>
    </message>
</context>
<context>
    <name>nesoi::ConfigEditor</name>
    <message>
        <source>The stored file does not match these values, which are what programs receive. To change them, first choose a format below. Doing so replaces the file.</source>
        <translation>The stored file does not match these values, which are what programs receive. To change them, first choose a format below. Doing so replaces the file.</translation>
    </message>
    <message>
        <source>The configuration cannot be shown. Fix the error on the “Document” tab first.</source>
        <translation>The configuration cannot be shown. Fix the error on the “Document” tab first.</translation>
    </message>
    <message>
        <source>Format</source>
        <extracomment>Of a configuration, such as YAML.</extracomment>
        <translation>Format</translation>
    </message>
    <message>
        <source>With “JSON”, only the values are stored. All other formats store the text as a file, with its comments.</source>
        <translation>With “JSON”, only the values are stored. All other formats store the text as a file, with its comments.</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>The configuration has an error. To fix it, show the file for all instances.</source>
        <translation>The configuration has an error. To fix it, show the file for all instances.</translation>
    </message>
</context>
<context>
    <name>nesoi::Connection</name>
    <message>
        <source>“%1” is not an address. Addresses look like 10.0.0.1:6553, node1:6553 or [::1]:6553.</source>
        <extracomment>%1 is the text that the user entered.</extracomment>
        <translation>“%1” is not an address. Addresses look like 10.0.0.1:6553, node1:6553 or [::1]:6553.</translation>
    </message>
    <message>
        <source>The port in “%1” must be from 1 to 65535.</source>
        <translation>The port in “%1” must be from 1 to 65535.</translation>
    </message>
    <message>
        <source>Enter the address of at least one node.</source>
        <translation>Enter the address of at least one node.</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionBand</name>
    <message>
        <source>Read-only: the console changes nothing here</source>
        <translation>Read-only: the console changes nothing here</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionChip</name>
    <message>
        <source>Not connected</source>
        <translation>Not connected</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Connecting…</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>Connected</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>Offline</translation>
    </message>
    <message>
        <source>Last node: %1</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Last node: %1</translation>
    </message>
    <message>
        <source>Node: %1</source>
        <translation>Node: %1</translation>
    </message>
    <message>
        <source>Click to choose another connection.</source>
        <translation>Click to choose another connection.</translation>
    </message>
    <message>
        <source>Sign-in needed</source>
        <translation>Sign-in needed</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionControl</name>
    <message>
        <source>Now connected to %1, because %2 no longer responds.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>Now connected to %1, because %2 no longer responds.</translation>
    </message>
    <message>
        <source>Now connected to %1 instead of %2.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>Now connected to %1 instead of %2.</translation>
    </message>
    <message>
        <source>This node&apos;s data may be out of date, and your changes will reach the other nodes only later.</source>
        <translation>This node&apos;s data may be out of date, and your changes will reach the other nodes only later.</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more.</source>
        <translation>The cluster doesn’t accept your token any more.</translation>
    </message>
    <message>
        <source>Sign in to see its data.</source>
        <translation>Sign in to see its data.</translation>
    </message>
    <message>
        <source>The node accepts only HTTPS.</source>
        <translation>The node accepts only HTTPS.</translation>
    </message>
    <message>
        <source>Its disk refuses writes, or it is catching up with the other nodes.</source>
        <translation>Its disk refuses writes, or it is catching up with the other nodes.</translation>
    </message>
    <message>
        <source>%1 could not be imported</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>%1 could not be imported</translation>
    </message>
    <message>
        <source>Cannot check whether the context file is for this cluster</source>
        <translation>Cannot check whether the context file is for this cluster</translation>
    </message>
    <message>
        <source>Your token has expired.</source>
        <translation>Your token has expired.</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionDialog</name>
    <message>
        <source>New connection</source>
        <extracomment>Entry in the list of connections that has no name and no address yet.</extracomment>
        <translation>New connection</translation>
    </message>
    <message>
        <source>Last used: %1</source>
        <translation>Last used: %1</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Connections</translation>
    </message>
    <message>
        <source>Saved connections</source>
        <translation>Saved connections</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <extracomment>Button: adds a connection.</extracomment>
        <translation>&amp;Add</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <extracomment>Button: removes a connection from the list.</extracomment>
        <translation>&amp;Remove</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <extracomment>Name of a connection.</extracomment>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>Such as “Production”; may be empty</source>
        <translation>Such as “Production”; may be empty</translation>
    </message>
    <message>
        <source>A&amp;ddresses of nodes</source>
        <translation>A&amp;ddresses of nodes</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Save</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>&amp;Connect</translation>
    </message>
    <message>
        <source>C&amp;olour of the window</source>
        <extracomment>The colour that marks a connection.</extracomment>
        <translation>C&amp;olour of the window</translation>
    </message>
    <message>
        <source>None</source>
        <extracomment>No colour.</extracomment>
        <translation>None</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>Red</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>Orange</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>Green</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>Blue</translation>
    </message>
    <message>
        <source>Connect in New &amp;Window</source>
        <extracomment>Button: connects to a cluster in a new window.</extracomment>
        <translation>Connect in New &amp;Window</translation>
    </message>
    <message>
        <source>Read-on&amp;ly: the console changes nothing in this cluster</source>
        <translation>Read-on&amp;ly: the console changes nothing in this cluster</translation>
    </message>
    <message>
        <source>Also deletes the saved token of the connection.</source>
        <translation>Also deletes the saved token of the connection.</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>Sign &amp;In…</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>Si&amp;gn Out</translation>
    </message>
    <message>
        <source>One is enough: the console saves the addresses of the other nodes, and uses them while this one is down.</source>
        <translation>One is enough: the console saves the addresses of the other nodes, and uses them while this one is down.</translation>
    </message>
</context>
<context>
    <name>nesoi::Connector</name>
    <message>
        <source>Unknown Certificate</source>
        <translation>Unknown Certificate</translation>
    </message>
    <message>
        <source>This computer does not trust the certificate of the node.</source>
        <translation>This computer does not trust the certificate of the node.</translation>
    </message>
    <message>
        <source>%1

Accept the certificate only if it has the same SHA-256 fingerprint on the node:
%2

To see the fingerprint, run this command on the node:
openssl x509 -noout -fingerprint -sha256 -in FILE</source>
        <extracomment>%1: the reason. %2: 32 numbers. The command stays as it is.</extracomment>
        <translation>%1

Accept the certificate only if it has the same SHA-256 fingerprint on the node:
%2

To see the fingerprint, run this command on the node:
openssl x509 -noout -fingerprint -sha256 -in FILE</translation>
    </message>
    <message>
        <source>Accept Certificate</source>
        <translation>Accept Certificate</translation>
    </message>
    <message>
        <source>The provider has sent no refresh token, so you must sign in again when the ID token expires.</source>
        <translation>The provider has sent no refresh token, so you must sign in again when the ID token expires.</translation>
    </message>
</context>
<context>
    <name>nesoi::Console</name>
    <message>
        <source>Search for “%1” in contents</source>
        <extracomment>Entry of the command palette: searches the contents of all resources for the text that was typed.</extracomment>
        <translation>Search for “%1” in contents</translation>
    </message>
    <message>
        <source>Unsent changes will be lost if the console exits</source>
        <translation>Unsent changes will be lost if the console exits</translation>
    </message>
    <message>
        <source>Unsent changes from an earlier session were restored</source>
        <translation>Unsent changes from an earlier session were restored</translation>
    </message>
    <message>
        <source>Show</source>
        <extracomment>Button: opens the first resource that has unsent changes.</extracomment>
        <translation>Show</translation>
    </message>
    <message numerus="yes">
        <source>Reading the cluster&apos;s data: %Ln resource(s) so far…</source>
        <extracomment>The total number of resources is not known.</extracomment>
        <translation>
            <numerusform>Reading the cluster&apos;s data: %Ln resource so far…</numerusform>
            <numerusform>Reading the cluster&apos;s data: %Ln resources so far…</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Go to %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ContextImport</name>
    <message>
        <source>Import a Context File</source>
        <translation>Import a Context File</translation>
    </message>
    <message>
        <source>The file is too large to be a context file.</source>
        <translation>The file is too large to be a context file.</translation>
    </message>
    <message>
        <source>This is not a valid context file: %1. Choose the admin.context from nesoid --init, or ask your administrator for a new file.</source>
        <extracomment>%1 is an English phrase, such as &quot;it is empty&quot;. The command and the file name stay as they are.</extracomment>
        <translation>This is not a valid context file: %1. Choose the admin.context from nesoid --init, or ask your administrator for a new file.</translation>
    </message>
    <message>
        <source>The certificate in the file is damaged. Ask your administrator for a new file.</source>
        <translation>The certificate in the file is damaged. Ask your administrator for a new file.</translation>
    </message>
    <message>
        <source>The token in the file is damaged. Ask your administrator for a new file.</source>
        <translation>The token in the file is damaged. Ask your administrator for a new file.</translation>
    </message>
    <message numerus="yes">
        <source>The file names %Ln node(s):</source>
        <extracomment>The addresses follow.</extracomment>
        <translation>
            <numerusform>The file names %Ln node:</numerusform>
            <numerusform>The file names %Ln nodes:</numerusform>
        </translation>
    </message>
    <message>
        <source>This replaces the token and the CA of the connection “%1”.</source>
        <translation>This replaces the token and the CA of the connection “%1”.</translation>
    </message>
    <message>
        <source>All users of this computer can read the token in this file. Delete the file after the import.</source>
        <translation>All users of this computer can read the token in this file. Delete the file after the import.</translation>
    </message>
    <message>
        <source>The file has no token, so you may have to sign in.</source>
        <translation>The file has no token, so you may have to sign in.</translation>
    </message>
    <message>
        <source>Import and Connect</source>
        <translation>Import and Connect</translation>
    </message>
    <message>
        <source>Name of the connection, such as Production</source>
        <translation>Name of the connection, such as Production</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyLinkAction</name>
    <message>
        <source>The link was copied: %1</source>
        <translation>The link was copied: %1</translation>
    </message>
    <message>
        <source>Copy Link</source>
        <extracomment>Copies the address of what the console shows, for a web browser.</extracomment>
        <translation>Copy Link</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyPlan</name>
    <message>
        <source>Tick the keys that you want to copy. All others stay as they are.</source>
        <translation>Tick the keys that you want to copy. All others stay as they are.</translation>
    </message>
</context>
<context>
    <name>nesoi::CreateDialog</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>“%1” already exists. Choose another name.</translation>
    </message>
    <message>
        <source>It was not created. %1</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>It was not created. %1</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Content</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancel</translation>
    </message>
    <message>
        <source>C&amp;reate</source>
        <extracomment>Button: creates the resource on the node.</extracomment>
        <translation>C&amp;reate</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Discard what you have entered?</translation>
    </message>
    <message>
        <source>&amp;Open File…</source>
        <translation>&amp;Open File…</translation>
    </message>
    <message>
        <source>It is not known whether it was created. %1 It is safe to try again.</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>It is not known whether it was created. %1 It is safe to try again.</translation>
    </message>
</context>
<context>
    <name>nesoi::CredentialStore</name>
    <message>
        <source>No keyring is available, so the token was saved as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>No keyring is available, so the token was saved as plain text in %1.</translation>
    </message>
    <message>
        <source>The token was not saved: no keyring is available, and %1 can’t be written.</source>
        <translation>The token was not saved: no keyring is available, and %1 can’t be written.</translation>
    </message>
    <message>
        <source>The token could not be deleted from %1. Delete it there.</source>
        <translation>The token could not be deleted from %1. Delete it there.</translation>
    </message>
    <message>
        <source>The keyring did not delete the token. Delete the entry “%1” there.</source>
        <translation>The keyring did not delete the token. Delete the entry “%1” there.</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveriesPane</name>
    <message>
        <source>The test was received</source>
        <extracomment>Result of testing a web-hook.</extracomment>
        <translation>The test was received</translation>
    </message>
    <message>
        <source>Status %1 after %2.</source>
        <extracomment>Response to a web-hook. %1 is an HTTP status, such as 200, %2 a duration, such as &quot;3 ms&quot;.</extracomment>
        <translation>Status %1 after %2.</translation>
    </message>
    <message>
        <source>The test was not received: %1</source>
        <extracomment>Result of testing a web-hook. %1: &quot;refused&quot;, &quot;timeout&quot;, …</extracomment>
        <translation>The test was not received: %1</translation>
    </message>
    <message>
        <source>It took %1.</source>
        <extracomment>Duration of a delivery. %1: such as &quot;3 ms&quot;.</extracomment>
        <translation>It took %1.</translation>
    </message>
    <message>
        <source>Response: “%1”</source>
        <extracomment>%1: the beginning of the response to a web-hook.</extracomment>
        <translation>Response: “%1”</translation>
    </message>
    <message>
        <source>The test may not have been sent</source>
        <translation>The test may not have been sent</translation>
    </message>
    <message>
        <source>Sending…</source>
        <extracomment>Button while a test is being sent to a web-hook.</extracomment>
        <translation>Sending…</translation>
    </message>
    <message>
        <source>Send a &amp;Test</source>
        <extracomment>Sends a test notification to a web-hook, to see whether the receiver accepts it.</extracomment>
        <translation>Send a &amp;Test</translation>
    </message>
    <message>
        <source>The last deliveries could not be read. %1</source>
        <translation>The last deliveries could not be read. %1</translation>
    </message>
    <message>
        <source>Reading the last deliveries…</source>
        <translation>Reading the last deliveries…</translation>
    </message>
    <message>
        <source>Nothing was sent recently. Send a test to see whether the receiver responds.</source>
        <translation>Nothing was sent recently. Send a test to see whether the receiver responds.</translation>
    </message>
    <message>
        <source>There is no response to show.</source>
        <extracomment>The response to a web-hook has no content.</extracomment>
        <translation>There is no response to show.</translation>
    </message>
    <message>
        <source>Sends a notification with the event “test” now (%1)</source>
        <translation>Sends a notification with the event “test” now (%1)</translation>
    </message>
    <message>
        <source>Last deliveries</source>
        <translation>Last deliveries</translation>
    </message>
    <message>
        <source>The receiver&apos;s response</source>
        <translation>The receiver&apos;s response</translation>
    </message>
    <message>
        <source>The node&apos;s response is not a list of deliveries.</source>
        <translation>The node&apos;s response is not a list of deliveries.</translation>
    </message>
    <message>
        <source>The node&apos;s response does not describe a delivery.</source>
        <translation>The node&apos;s response does not describe a delivery.</translation>
    </message>
    <message numerus="yes">
        <source>Nodes keep only the last %Ln attempt(s).</source>
        <translation>
            <numerusform>Nodes keep only %Ln attempt, the last one.</numerusform>
            <numerusform>Nodes keep only the last %Ln attempts.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryFields</name>
    <message>
        <source>Roll out step by step</source>
        <translation>Roll out step by step</translation>
    </message>
    <message>
        <source>Allow an untested change</source>
        <translation>Allow an untested change</translation>
    </message>
    <message>
        <source>Emergency: bypass the policy</source>
        <translation>Emergency: bypass the policy</translation>
    </message>
    <message>
        <source>Canary instances get the change first. If an instance fails, the cluster rolls the change back.</source>
        <translation>Canary instances get the change first. If an instance fails, the cluster rolls the change back.</translation>
    </message>
    <message>
        <source>Stores the change if no instance can try it. Approvals are still required.</source>
        <translation>Stores the change if no instance can try it. Approvals are still required.</translation>
    </message>
    <message>
        <source>Only for administrators, and for those that the policy names.</source>
        <translation>Only for administrators, and for those that the policy names.</translation>
    </message>
    <message>
        <source>Urgent rollout</source>
        <translation>Urgent rollout</translation>
    </message>
    <message>
        <source>Needs no approval, but keeps the canary and the rollback.</source>
        <translation>Needs no approval, but keeps the canary and the rollback.</translation>
    </message>
    <message>
        <source>Shows or hides the options of the rollout.</source>
        <translation>Shows or hides the options of the rollout.</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryModel</name>
    <message>
        <source>test</source>
        <extracomment>Why a web-hook was notified: a user asked for a test.</extracomment>
        <translation>test</translation>
    </message>
    <message>
        <source>change</source>
        <translation>change</translation>
    </message>
    <message>
        <source>Sent</source>
        <extracomment>Title of a column: when a notification was sent to a web-hook.</extracomment>
        <translation>Sent</translation>
    </message>
    <message>
        <source>Outcome</source>
        <extracomment>Title of a column: whether a notification was received, and if not, why.</extracomment>
        <translation>Outcome</translation>
    </message>
    <message>
        <source>Status</source>
        <extracomment>Title of a column: the HTTP status code of the receiver&apos;s response, such as 200.</extracomment>
        <translation>Status</translation>
    </message>
    <message>
        <source>Duration</source>
        <extracomment>Title of a column: how long a delivery took.</extracomment>
        <translation>Duration</translation>
    </message>
    <message>
        <source>Cause</source>
        <extracomment>Title of a column: why a web-hook was notified: &quot;change&quot; or &quot;test&quot;.</extracomment>
        <translation>Cause</translation>
    </message>
    <message>
        <source>received</source>
        <extracomment>Outcome of a delivery to a web-hook.</extracomment>
        <translation>received</translation>
    </message>
    <message>
        <source>refused</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver responded, but with an error status.</extracomment>
        <translation>refused</translation>
    </message>
    <message>
        <source>timeout</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver did not respond in time.</extracomment>
        <translation>timeout</translation>
    </message>
    <message>
        <source>unreachable</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver could not be reached.</extracomment>
        <translation>unreachable</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <extracomment>Outcome of a delivery to a web-hook: the TLS handshake failed, or the certificate is not trusted.</extracomment>
        <translation>TLS failed</translation>
    </message>
    <message>
        <source>forbidden</source>
        <extracomment>Outcome of a delivery to a web-hook: the settings of the nodes do not allow this address.</extracomment>
        <translation>forbidden</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <extracomment>A number of milliseconds.</extracomment>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <extracomment>A number of seconds.</extracomment>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>The receiver responded with status %1.</source>
        <extracomment>%1: an HTTP status, such as 503.</extracomment>
        <translation>The receiver responded with status %1.</translation>
    </message>
    <message>
        <source>The receiver did not respond within %1.</source>
        <extracomment>%1: a duration, such as &quot;10.0 s&quot;.</extracomment>
        <translation>The receiver did not respond within %1.</translation>
    </message>
</context>
<context>
    <name>nesoi::Dialog</name>
    <message>
        <source>Cancel</source>
        <translation>Cancel</translation>
    </message>
</context>
<context>
    <name>nesoi::DiffView</name>
    <message>
        <source>&amp;Next Change</source>
        <translation>&amp;Next Change</translation>
    </message>
    <message>
        <source>&amp;Previous Change</source>
        <translation>&amp;Previous Change</translation>
    </message>
    <message>
        <source>&amp;Side by Side</source>
        <extracomment>Shows the texts before and after a change next to each other, instead of one below the other.</extracomment>
        <translation>&amp;Side by Side</translation>
    </message>
    <message>
        <source>Before</source>
        <extracomment>Title of the text before a change.</extracomment>
        <translation>Before</translation>
    </message>
    <message>
        <source>After</source>
        <extracomment>Title of the text after a change.</extracomment>
        <translation>After</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Changes</translation>
    </message>
    <message>
        <source>Nothing has changed.</source>
        <translation>Nothing has changed.</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) added</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n line added</numerusform>
            <numerusform>%n lines added</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) removed</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n line removed</numerusform>
            <numerusform>%n lines removed</numerusform>
        </translation>
    </message>
    <message>
        <source>No changes</source>
        <translation>No changes</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>&quot;3 lines added, 1 line removed&quot;</extracomment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <extracomment>The selected change in a text: &quot;Change 2 of 5&quot;.</extracomment>
        <translation>Change %1 of %2</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Show secrets</translation>
    </message>
    <message>
        <source>All lines</source>
        <extracomment>Shows the unchanged lines of a text, too.</extracomment>
        <translation>All lines</translation>
    </message>
    <message numerus="yes">
        <source>%Ln unchanged line(s)</source>
        <translation>
            <numerusform>%Ln unchanged line</numerusform>
            <numerusform>%Ln unchanged lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentEditor</name>
    <message>
        <source>Form</source>
        <extracomment>Tab: shows a resource as a form. The other tab shows its JSON text.</extracomment>
        <translation>Form</translation>
    </message>
    <message>
        <source>Text</source>
        <extracomment>Tab: shows the JSON text of a resource. The other tab shows it as a form.</extracomment>
        <translation>Text</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Tab: shows the configuration file of an application.</extracomment>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>Document</source>
        <extracomment>Tab: shows all of an application as JSON.</extracomment>
        <translation>Document</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Show secrets</translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentsPage</name>
    <message>
        <source>De&amp;lete…</source>
        <translation>De&amp;lete…</translation>
    </message>
</context>
<context>
    <name>nesoi::EditMenu</name>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Undo</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Redo</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>Cu&amp;t</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Copy</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>&amp;Paste</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>Select &amp;all</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Edit</translation>
    </message>
</context>
<context>
    <name>nesoi::EditSession</name>
    <message>
        <source>%1 was not saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 was not saved</translation>
    </message>
    <message>
        <source>Show it</source>
        <extracomment>Button: shows the resource that could not be saved.</extracomment>
        <translation>Show it</translation>
    </message>
    <message>
        <source>What was changed elsewhere in %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>What was changed elsewhere in %1</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Close</translation>
    </message>
    <message>
        <source>When you started editing</source>
        <extracomment>Title of the version that the user began to edit.</extracomment>
        <translation>When you started editing</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Title of the version that is stored on the server.</extracomment>
        <translation>Now</translation>
    </message>
    <message>
        <source>It is not known whether %1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>It is not known whether %1 was saved</translation>
    </message>
</context>
<context>
    <name>nesoi::EditedDelegate</name>
    <message>
        <source>%1 •</source>
        <extracomment>Entry in a list for a resource with unsaved changes. %1: its name.</extracomment>
        <translation>%1 •</translation>
    </message>
    <message>
        <source>%1, edited</source>
        <extracomment>Read out by screen readers for a resource with unsaved changes. %1: its name.</extracomment>
        <translation>%1, edited</translation>
    </message>
</context>
<context>
    <name>nesoi::EditorHints</name>
    <message>
        <source>Your text is kept. When you save, you can merge the two versions.</source>
        <translation>Your text is kept. When you save, you can merge the two versions.</translation>
    </message>
    <message>
        <source>This resource was changed elsewhere while you were editing it</source>
        <translation>This resource was changed elsewhere while you were editing it</translation>
    </message>
    <message>
        <source>Changed by %1.</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>Changed by %1.</translation>
    </message>
    <message>
        <source>Show what changed</source>
        <extracomment>Button: shows the difference between two texts.</extracomment>
        <translation>Show what changed</translation>
    </message>
    <message>
        <source>Merge…</source>
        <extracomment>Button: merges two texts.</extracomment>
        <translation>Merge…</translation>
    </message>
    <message>
        <source>Take theirs</source>
        <extracomment>Button: replaces the user&apos;s own text with the one of another user.</extracomment>
        <translation>Take theirs</translation>
    </message>
    <message>
        <source>This application has no schema yet</source>
        <translation>This application has no schema yet</translation>
    </message>
    <message>
        <source>This schema is a proposal, based on the current configuration. After you save it, nodes refuse configurations that violate it.</source>
        <translation>This schema is a proposal, based on the current configuration. After you save it, nodes refuse configurations that violate it.</translation>
    </message>
    <message>
        <source>This resource was deleted elsewhere</source>
        <translation>This resource was deleted elsewhere</translation>
    </message>
    <message>
        <source>Create again…</source>
        <translation>Create again…</translation>
    </message>
    <message>
        <source>You can read this resource, but not change it</source>
        <translation>You can read this resource, but not change it</translation>
    </message>
    <message>
        <source>This connection is read-only. To change that, open File → Connections.</source>
        <translation>This connection is read-only. To change that, open File → Connections.</translation>
    </message>
    <message>
        <source>Your token “%1” has no write permission on %2. Ask an administrator to grant it.</source>
        <extracomment>%1: name of a token, %2: path of a resource.</extracomment>
        <translation>Your token “%1” has no write permission on %2. Ask an administrator to grant it.</translation>
    </message>
    <message>
        <source>This resource could not be read</source>
        <translation>This resource could not be read</translation>
    </message>
    <message>
        <source>It is not known whether your changes were saved</source>
        <translation>It is not known whether your changes were saved</translation>
    </message>
    <message>
        <source>Your changes were not saved</source>
        <translation>Your changes were not saved</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Retry</translation>
    </message>
    <message>
        <source>You can create it again with the text that you see here.</source>
        <translation>You can create it again with the text that you see here.</translation>
    </message>
    <message>
        <source>This resource does not exist yet. Save it to create it.</source>
        <translation>This resource does not exist yet. Save it to create it.</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportDocument</name>
    <message>
        <source>This is not a Nesoi export file.</source>
        <translation>This is not a Nesoi export file.</translation>
    </message>
    <message>
        <source>The file has format version %1, which this console does not support.</source>
        <translation>The file has format version %1, which this console does not support.</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportJob</name>
    <message>
        <source>The connection has changed.</source>
        <translation>The connection has changed.</translation>
    </message>
</context>
<context>
    <name>nesoi::FileExchange</name>
    <message>
        <source>Export</source>
        <translation>Export</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kind of file.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Import</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>All files (*)</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>Exporting…</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>Progress</comment>
        <extracomment>Progress: how many of how many resources.</extracomment>
        <translation>%1 of %2</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancel</translation>
    </message>
    <message>
        <source>Nothing was exported</source>
        <translation>Nothing was exported</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 could not be written</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) were exported</source>
        <translation>
            <numerusform>%Ln resource was exported</numerusform>
            <numerusform>%Ln resources were exported</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 could not be read</translation>
    </message>
    <message>
        <source>The file is too large to be a Nesoi export.</source>
        <translation>The file is too large to be a Nesoi export.</translation>
    </message>
    <message>
        <source>Import %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Import %1</translation>
    </message>
    <message>
        <source>%1 omits resources that were deleted during the export, or that your token does not have permission to read: %2</source>
        <extracomment>%1: name of a file. %2: a list of paths.</extracomment>
        <translation>%1 omits resources that were deleted during the export, or that your token does not have permission to read: %2</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Reading %1…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) imported from %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>
            <numerusform>%Ln resource imported from %1</numerusform>
            <numerusform>%Ln resources imported from %1</numerusform>
        </translation>
    </message>
    <message>
        <source>This is a context file. Choose “Import a Context File” in the File menu.</source>
        <translation>This is a context file. Choose “Import a Context File” in the File menu.</translation>
    </message>
    <message>
        <source>This is a folder. Store it with “nesoi put /app/NAME/config FOLDER”. You can then edit its files here.</source>
        <translation>This is a folder. Store it with “nesoi put /app/NAME/config FOLDER”. You can then edit its files here.</translation>
    </message>
</context>
<context>
    <name>nesoi::FindBar</name>
    <message>
        <source>Find</source>
        <translation>Find</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>Text to find</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>Match &amp;case</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <extracomment>Tooltip of a button that goes to the previous match of a search.</extracomment>
        <translation>Previous match (Shift+F3)</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>Previous match</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <extracomment>Tooltip of a button that goes to the next match of a search.</extracomment>
        <translation>Next match (F3)</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>Next match</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Close (Esc)</translation>
    </message>
    <message>
        <source>Close the search</source>
        <translation>Close the search</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>Not found</translation>
    </message>
    <message>
        <source>More than %1</source>
        <extracomment>%1 is a large number of matches of a search. There are more.</extracomment>
        <translation>More than %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <extracomment>Which match of a search is selected: &quot;3 of 12&quot;.</extracomment>
        <translation>%1 of %2</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Replace with</translation>
    </message>
    <message>
        <source>Replace</source>
        <extracomment>Button: replaces the selected match of a search.</extracomment>
        <translation>Replace</translation>
    </message>
    <message>
        <source>Replace All</source>
        <translation>Replace All</translation>
    </message>
    <message numerus="yes">
        <source>%Ln replaced</source>
        <extracomment>How many matches of a search were replaced.</extracomment>
        <translation>
            <numerusform>%Ln replaced</numerusform>
            <numerusform>%Ln replaced</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::FirstSteps</name>
    <message>
        <source>Store a configuration</source>
        <translation>Store a configuration</translation>
    </message>
    <message>
        <source>Drop a configuration file on this window, or choose one.</source>
        <translation>Drop a configuration file on this window, or choose one.</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>Choose a File…</translation>
    </message>
    <message>
        <source>Register a service</source>
        <translation>Register a service</translation>
    </message>
    <message>
        <source>Add its first host here, or let your program register itself.</source>
        <translation>Add its first host here, or let your program register itself.</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>New Service…</translation>
    </message>
    <message>
        <source>Import existing data</source>
        <translation>Import existing data</translation>
    </message>
    <message>
        <source>Bring in an export of another Nesoi cluster.</source>
        <translation>Bring in an export of another Nesoi cluster.</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Import…</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>The command was copied.</translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation>Copy the Command</translation>
    </message>
</context>
<context>
    <name>nesoi::FolderEditor</name>
    <message>
        <source>Files</source>
        <translation>Files</translation>
    </message>
    <message>
        <source>Add File…</source>
        <translation>Add File…</translation>
    </message>
    <message>
        <source>Rename File…</source>
        <translation>Rename File…</translation>
    </message>
    <message>
        <source>Remove File</source>
        <translation>Remove File</translation>
    </message>
    <message>
        <source>%1 •</source>
        <translation>%1 •</translation>
    </message>
    <message>
        <source>%1, edited</source>
        <translation>%1, edited</translation>
    </message>
    <message>
        <source>New File</source>
        <translation>New File</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>Rename %1</translation>
    </message>
    <message>
        <source>The path in the folder, such as sites/shop.conf</source>
        <translation>The path in the folder, such as sites/shop.conf</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>OK</translation>
    </message>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <translation>“%1” already exists. Choose another name.</translation>
    </message>
</context>
<context>
    <name>nesoi::HandOverDialog</name>
    <message>
        <source>Hand over the vote of %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Hand over the vote of %1?</translation>
    </message>
    <message>
        <source>New voter</source>
        <translation>New voter</translation>
    </message>
    <message>
        <source>The other voters keep their votes. Checking that they are running takes a few seconds.</source>
        <translation>The other voters keep their votes. Checking that they are running takes a few seconds.</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote</source>
        <translation>&amp;Hand Over Vote</translation>
    </message>
    <message>
        <source>All running nodes have a vote already. Add a node first.</source>
        <translation>All running nodes have a vote already. Add a node first.</translation>
    </message>
    <message>
        <source>The voters have changed meanwhile. Close this dialog, and check them.</source>
        <translation>The voters have changed meanwhile. Close this dialog, and check them.</translation>
    </message>
    <message>
        <source>Nothing was changed, because %1 is silent. Check that it is running.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Nothing was changed, because %1 is silent. Check that it is running.</translation>
    </message>
    <message>
        <source>The handover has begun. It is complete once no outgoing voter is listed.</source>
        <translation>The handover has begun. It is complete once no outgoing voter is listed.</translation>
    </message>
</context>
<context>
    <name>nesoi::HitModel</name>
    <message>
        <source>Names, tokens and the values that come from a file are not replaced here.</source>
        <translation>Names, tokens and the values that come from a file are not replaced here.</translation>
    </message>
</context>
<context>
    <name>nesoi::HookForm</name>
    <message>
        <source>Address of the receiver</source>
        <translation>Address of the receiver</translation>
    </message>
    <message>
        <source>Nesoi sends a request to this URL after each change.</source>
        <translation>Nesoi sends a request to this URL after each change.</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>Secret</translation>
    </message>
    <message>
        <source>The receiver uses the secret to verify that a notification comes from Nesoi. Copy a new secret before you save: it will not be shown again.</source>
        <translation>The receiver uses the secret to verify that a notification comes from Nesoi. Copy a new secret before you save: it will not be shown again.</translation>
    </message>
    <message>
        <source>Also notify on heartbeats</source>
        <extracomment>Check box of a web-hook. Heartbeats are repeated registrations of a host that change nothing.</extracomment>
        <translation>Also notify on heartbeats</translation>
    </message>
    <message>
        <source>Hosts that send heartbeats cause a notification every few seconds.</source>
        <translation>Hosts that send heartbeats cause a notification every few seconds.</translation>
    </message>
    <message>
        <source>A program</source>
        <extracomment>The receiver of a web-hook is a program, and not a chat service such as Slack.</extracomment>
        <translation>A program</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Receiver</translation>
    </message>
    <message>
        <source>A chat service gets human-readable messages. Its address is a secret, so only the beginning is shown after you save.</source>
        <translation>A chat service gets human-readable messages. Its address is a secret, so only the beginning is shown after you save.</translation>
    </message>
    <message>
        <source>End each message with a link to the web page</source>
        <extracomment>Check box of a web-hook for a chat.</extracomment>
        <translation>End each message with a link to the web page</translation>
    </message>
    <message>
        <source>The nodes need the option --public-url for this.</source>
        <translation>The nodes need the option --public-url for this.</translation>
    </message>
</context>
<context>
    <name>nesoi::HookList</name>
    <message>
        <source>Web-hooks</source>
        <translation>Web-hooks</translation>
    </message>
    <message>
        <source>Filter by watched resource, name or endpoint</source>
        <translation>Filter by watched resource, name or endpoint</translation>
    </message>
    <message>
        <source>New Web-hook…</source>
        <translation>New Web-hook…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s)</source>
        <translation>
            <numerusform>%Ln web-hook</numerusform>
            <numerusform>%Ln web-hooks</numerusform>
        </translation>
    </message>
    <message>
        <source>No web-hooks yet</source>
        <translation>No web-hooks yet</translation>
    </message>
    <message>
        <source>A web-hook watches an application or a service. Whenever that changes, Nesoi sends a request to a URL that you choose.</source>
        <translation>A web-hook watches an application or a service. Whenever that changes, Nesoi sends a request to a URL that you choose.</translation>
    </message>
    <message>
        <source>The filter searches watched resources, names and endpoints. A web-hook must contain all the words.</source>
        <translation>The filter searches watched resources, names and endpoints. A web-hook must contain all the words.</translation>
    </message>
    <message>
        <source>Reading web-hooks…</source>
        <translation>Reading web-hooks…</translation>
    </message>
    <message>
        <source>Web-hooks appear as soon as a node can be reached.</source>
        <translation>Web-hooks appear as soon as a node can be reached.</translation>
    </message>
    <message>
        <source>No web-hook watches %1</source>
        <translation>No web-hook watches %1</translation>
    </message>
    <message>
        <source>Create one, and Nesoi sends a request to a URL of your choice after every change.</source>
        <translation>Create one, and Nesoi sends a request to a URL of your choice after every change.</translation>
    </message>
    <message>
        <source>All</source>
        <extracomment>Filter: all web-hooks.</extracomment>
        <translation>All</translation>
    </message>
    <message>
        <source>Show the web-hooks of all applications and services</source>
        <translation>Show the web-hooks of all applications and services</translation>
    </message>
    <message>
        <source>Only for %1</source>
        <extracomment>Filter: only web-hooks that watch %1 (&quot;/app/shop&quot;).</extracomment>
        <translation>Only for %1</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>Filter: web-hooks whose last deliveries have failed. %1: their number.</extracomment>
        <translation>Failing</translation>
    </message>
    <message>
        <source>Failing (%1)</source>
        <translation>Failing (%1)</translation>
    </message>
    <message>
        <source>No web-hook is failing</source>
        <translation>No web-hook is failing</translation>
    </message>
    <message>
        <source>All receivers accept their notifications.</source>
        <translation>All receivers accept their notifications.</translation>
    </message>
    <message>
        <source>No web-hook is known to be failing</source>
        <translation>No web-hook is known to be failing</translation>
    </message>
</context>
<context>
    <name>nesoi::HookModel</name>
    <message>
        <source>idle</source>
        <extracomment>State of a web-hook: no notification was sent to it yet.</extracomment>
        <translation>idle</translation>
    </message>
    <message>
        <source>healthy</source>
        <extracomment>State of a web-hook: the last notification was received.</extracomment>
        <translation>healthy</translation>
    </message>
    <message>
        <source>retrying</source>
        <extracomment>State of a web-hook: the last delivery failed and will be repeated.</extracomment>
        <translation>retrying</translation>
    </message>
    <message>
        <source>failing</source>
        <extracomment>State of a web-hook: deliveries failed for too long, and have stopped.</extracomment>
        <translation>failing</translation>
    </message>
    <message>
        <source>Last response: %1.</source>
        <extracomment>Result of the last delivery to a web-hook: %1 is an HTTP status code, such as 503, or a word such as &quot;timeout&quot;.</extracomment>
        <translation>Last response: %1.</translation>
    </message>
    <message>
        <source>Next attempt: %1.</source>
        <extracomment>When a delivery to a web-hook will be repeated: %1 is a date and time.</extracomment>
        <translation>Next attempt: %1.</translation>
    </message>
    <message>
        <source>Watches</source>
        <extracomment>Title of a column: the resource that a web-hook watches, &quot;/app/shop&quot;.</extracomment>
        <translation>Watches</translation>
    </message>
    <message>
        <source>Web-hook</source>
        <extracomment>Title of a column: the name of a web-hook.</extracomment>
        <translation>Web-hook</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <extracomment>Title of a column: the URL to which a web-hook&apos;s notifications are sent.</extracomment>
        <translation>Endpoint</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: the delivery state of a web-hook, such as &quot;healthy&quot; or &quot;retrying&quot;.</extracomment>
        <translation>State</translation>
    </message>
    <message>
        <source>Failures</source>
        <extracomment>Title of a column: how many deliveries in a row have failed.</extracomment>
        <translation>Failures</translation>
    </message>
    <message>
        <source>Last delivery</source>
        <extracomment>Title of a column: when the last notification was sent to a web-hook.</extracomment>
        <translation>Last delivery</translation>
    </message>
    <message>
        <source>last failed</source>
        <extracomment>State of a web-hook: the last attempt, a test, failed, and no other notification is pending.</extracomment>
        <translation>last failed</translation>
    </message>
</context>
<context>
    <name>nesoi::HooksPage</name>
    <message>
        <source>Web-hooks</source>
        <translation>Web-hooks</translation>
    </message>
    <message>
        <source>&amp;New Web-hook…</source>
        <translation>&amp;New Web-hook…</translation>
    </message>
    <message>
        <source>Show &amp;Watched Resource</source>
        <translation>Show &amp;Watched Resource</translation>
    </message>
    <message>
        <source>No web-hook selected</source>
        <translation>No web-hook selected</translation>
    </message>
    <message>
        <source>Choose one in the list to edit it and to see its recent deliveries.</source>
        <translation>Choose one in the list to edit it and to see its recent deliveries.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) selected</source>
        <translation>
            <numerusform>%Ln web-hook selected</numerusform>
            <numerusform>%Ln web-hooks selected</numerusform>
        </translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Tab: the notifications that were sent to a web-hook.</extracomment>
        <translation>Deliveries</translation>
    </message>
</context>
<context>
    <name>nesoi::HostForm</name>
    <message>
        <source>Name of the address</source>
        <translation>Name of the address</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Address</translation>
    </message>
    <message>
        <source>Add Address</source>
        <translation>Add Address</translation>
    </message>
    <message>
        <source>Remove this address</source>
        <translation>Remove this address</translation>
    </message>
    <message>
        <source>Addresses</source>
        <extracomment>Heading of a list: where other programs reach a host.</extracomment>
        <translation>Addresses</translation>
    </message>
    <message>
        <source>Other programs find the host here. Each address has a name.</source>
        <translation>Other programs find the host here. Each address has a name.</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>seconds</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>minutes</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>hours</translation>
    </message>
    <message>
        <source>days</source>
        <translation>days</translation>
    </message>
    <message>
        <source>Expire after no heartbeat for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>Expire after no heartbeat for</translation>
    </message>
    <message>
        <source>The host must register again within this time. Otherwise, it counts as expired.</source>
        <translation>The host must register again within this time. Otherwise, it counts as expired.</translation>
    </message>
    <message>
        <source>Delete after being expired for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>Delete after being expired for</translation>
    </message>
    <message>
        <source>Without this, an expired host stays in the list.</source>
        <translation>Without this, an expired host stays in the list.</translation>
    </message>
    <message>
        <source>Is the master of the service</source>
        <extracomment>Check box: one host of a service can be its master.</extracomment>
        <translation>Is the master of the service</translation>
    </message>
    <message>
        <source>Clients that need exactly one host of the service use this one.</source>
        <translation>Clients that need exactly one host of the service use this one.</translation>
    </message>
    <message>
        <source>second</source>
        <extracomment>Units of time after the number 1.</extracomment>
        <translation>second</translation>
    </message>
    <message>
        <source>minute</source>
        <translation>minute</translation>
    </message>
    <message>
        <source>hour</source>
        <translation>hour</translation>
    </message>
    <message>
        <source>day</source>
        <translation>day</translation>
    </message>
</context>
<context>
    <name>nesoi::HostList</name>
    <message>
        <source>Hosts of %1</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>Hosts of %1</translation>
    </message>
    <message>
        <source>New Host…</source>
        <translation>New Host…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln host</numerusform>
            <numerusform>%Ln hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has no hosts any more</source>
        <translation>%1 has no hosts any more</translation>
    </message>
    <message>
        <source>%1 has no hosts</source>
        <translation>%1 has no hosts</translation>
    </message>
    <message>
        <source>Reading hosts…</source>
        <translation>Reading hosts…</translation>
    </message>
    <message>
        <source>Hosts appear as soon as a node can be reached.</source>
        <translation>Hosts appear as soon as a node can be reached.</translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>Expired hosts</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired host(s)</source>
        <translation>
            <numerusform>%Ln expired host</numerusform>
            <numerusform>%Ln expired hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>No host has expired</source>
        <translation>No host has expired</translation>
    </message>
    <message>
        <source>No host has missed its heartbeats.</source>
        <translation>No host has missed its heartbeats.</translation>
    </message>
    <message>
        <source>Filter by name, label or endpoint</source>
        <translation>Filter by name, label or endpoint</translation>
    </message>
    <message>
        <source>The filter searches names, labels and endpoints. A host must contain all the words.</source>
        <translation>The filter searches names, labels and endpoints. A host must contain all the words.</translation>
    </message>
    <message>
        <source>Filter by service, name, label or endpoint</source>
        <translation>Filter by service, name, label or endpoint</translation>
    </message>
    <message>
        <source>The filter searches services, names, labels and endpoints. A host must contain all the words.</source>
        <translation>The filter searches services, names, labels and endpoints. A host must contain all the words.</translation>
    </message>
    <message>
        <source>A host appears as soon as a healthy instance registers, or you create one.</source>
        <translation>A host appears as soon as a healthy instance registers, or you create one.</translation>
    </message>
</context>
<context>
    <name>nesoi::HostModel</name>
    <message>
        <source>alive</source>
        <extracomment>State of a host: its last heartbeat is within its lifetime (TTL), or it has no lifetime.</extracomment>
        <translation>alive</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>expired</translation>
    </message>
    <message>
        <source>master</source>
        <extracomment>Of a host: it is the master of its service.</extracomment>
        <translation>master</translation>
    </message>
    <message>
        <source>outdated</source>
        <extracomment>Of a host: it says that it is the master, but another host has said so more recently.</extracomment>
        <translation>outdated</translation>
    </message>
    <message>
        <source>This host claims to be the master, but another host made that claim later. Clients use the other host.</source>
        <translation>This host claims to be the master, but another host made that claim later. Clients use the other host.</translation>
    </message>
    <message>
        <source>Host</source>
        <extracomment>Title of a column: the name of a host of a service.</extracomment>
        <translation>Host</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a host is alive or expired.</extracomment>
        <translation>State</translation>
    </message>
    <message>
        <source>Endpoints</source>
        <extracomment>Title of a column: the URLs of a host.</extracomment>
        <translation>Endpoints</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: whether the host is the master.</extracomment>
        <translation>Master</translation>
    </message>
    <message>
        <source>TTL</source>
        <extracomment>Title of a column: how long a host stays alive without a heartbeat (time to live).</extracomment>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when the host was last changed or sent its last heartbeat.</extracomment>
        <translation>Updated</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Title of a column: which versions of which applications a host uses, such as &quot;shop: 3f9c2ab&quot;.</extracomment>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the service to which a host belongs.</extracomment>
        <translation>Service</translation>
    </message>
    <message>
        <source>It uses the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>It uses the version of %1 from %2.</translation>
    </message>
    <message>
        <source>It has refused the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>It has refused the version of %1 from %2.</translation>
    </message>
    <message>
        <source>Labels</source>
        <extracomment>Title of a column: the labels of a host, such as &quot;canary&quot;.</extracomment>
        <translation>Labels</translation>
    </message>
    <message>
        <source>Its --verify command did not accept the change.</source>
        <translation>Its --verify command did not accept the change.</translation>
    </message>
    <message>
        <source>Its --verify command refused the change with exit code %1.</source>
        <translation>Its --verify command refused the change with exit code %1.</translation>
    </message>
    <message>
        <source>Its program cannot be started with the change.</source>
        <translation>Its program cannot be started with the change.</translation>
    </message>
    <message>
        <source>Its program exited with code %1 after the change.</source>
        <translation>Its program exited with code %1 after the change.</translation>
    </message>
    <message>
        <source>Its health check has failed since the change.</source>
        <extracomment>The health check of an instance.</extracomment>
        <translation>Its health check has failed since the change.</translation>
    </message>
    <message>
        <source>It cannot write the new file.</source>
        <translation>It cannot write the new file.</translation>
    </message>
    <message>
        <source>Its template cannot be rendered with the change.</source>
        <translation>Its template cannot be rendered with the change.</translation>
    </message>
    <message>
        <source>Its --reload or --restart command failed with the change.</source>
        <translation>Its --reload or --restart command failed with the change.</translation>
    </message>
    <message>
        <source>It expired after the change.</source>
        <translation>It expired after the change.</translation>
    </message>
    <message>
        <source>It has restarted repeatedly since the change.</source>
        <translation>It has restarted repeatedly since the change.</translation>
    </message>
    <message>
        <source>It exited and did not register again in time.</source>
        <translation>It exited and did not register again in time.</translation>
    </message>
    <message>
        <source>It did not become healthy in time after the change.</source>
        <translation>It did not become healthy in time after the change.</translation>
    </message>
    <message>
        <source>out of service</source>
        <extracomment>State of a host: a user has hidden it from clients, for example to repair it.</extracomment>
        <translation>out of service</translation>
    </message>
    <message>
        <source>It cannot get a secret, or cannot write it into the file.</source>
        <translation>It cannot get a secret, or cannot write it into the file.</translation>
    </message>
    <message>
        <source>A metric exceeded its limit: %1</source>
        <extracomment>%1: English text with the name of a metric, its value and its limit.</extracomment>
        <translation>A metric exceeded its limit: %1</translation>
    </message>
    <message>
        <source>A metric had no value: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>A metric had no value: %1</translation>
    </message>
    <message>
        <source>The change can no longer be stored: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>The change can no longer be stored: %1</translation>
    </message>
    <message>
        <source>Its patches cannot be applied together.</source>
        <translation>Its patches cannot be applied together.</translation>
    </message>
    <message>
        <source>held by the floor</source>
        <extracomment>State of a host: it has expired, but clients still get it, because its service has too few live hosts.</extracomment>
        <translation>held by the floor</translation>
    </message>
    <message>
        <source>A site was lost: %1</source>
        <extracomment>A site is a data centre, for example. %1: English text that names it.</extracomment>
        <translation>A site was lost: %1</translation>
    </message>
    <message>
        <source>%1 (refused %2)</source>
        <extracomment>About a host. %1: such as &quot;shop: 3f9c2ab&quot;; %2: the name of a later version.</extracomment>
        <translation>%1 (refused %2)</translation>
    </message>
</context>
<context>
    <name>nesoi::HttpClient</name>
    <message>
        <source>Nothing is listening at %1.</source>
        <translation>Nothing is listening at %1.</translation>
    </message>
    <message>
        <source>Cannot resolve the host name in %1.</source>
        <translation>Cannot resolve the host name in %1.</translation>
    </message>
    <message>
        <source>%1 cannot be reached.</source>
        <translation>%1 cannot be reached.</translation>
    </message>
    <message>
        <source>%1 did not respond in time.</source>
        <translation>%1 did not respond in time.</translation>
    </message>
    <message>
        <source>The connection to %1 was lost before it responded.</source>
        <translation>The connection to %1 was lost before it responded.</translation>
    </message>
    <message>
        <source>The response from %1 is too large.</source>
        <translation>The response from %1 is too large.</translation>
    </message>
    <message>
        <source>%1 has no certificate that this computer trusts.</source>
        <translation>%1 has no certificate that this computer trusts.</translation>
    </message>
    <message>
        <source>The response from %1 (status %2) is not from a Nesoi node. Check the address, and any proxy in front of the node.</source>
        <extracomment>%1 is an address. %2 is an HTTP status code, such as 302.</extracomment>
        <translation>The response from %1 (status %2) is not from a Nesoi node. Check the address, and any proxy in front of the node.</translation>
    </message>
</context>
<context>
    <name>nesoi::ImportPlan</name>
    <message>
        <source>Skipped, because they are not applications, schemas, hosts or web-hooks: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>Skipped, because they are not applications, schemas, hosts or web-hooks: %1</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>The file is incomplete: its field “gaps” lists what is missing.</translation>
    </message>
    <message>
        <source>“config” does not match the file, so programs will not get the file. In an export, edit the file&apos;s “text” and remove “config”.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>“config” does not match the file, so programs will not get the file. In an export, edit the file&apos;s “text” and remove “config”.</translation>
    </message>
</context>
<context>
    <name>nesoi::InstanceModel</name>
    <message>
        <source>Instance</source>
        <translation>Instance</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the version of a configuration that an instance runs.</extracomment>
        <translation>Version</translation>
    </message>
    <message>
        <source>Patches</source>
        <extracomment>Title of a column: the entries of the field “for” that apply to an instance.</extracomment>
        <translation>Patches</translation>
    </message>
    <message>
        <source>State</source>
        <translation>State</translation>
    </message>
    <message>
        <source>Site</source>
        <extracomment>Title of a column: a data centre, for example.</extracomment>
        <translation>Site</translation>
    </message>
    <message>
        <source>Since %1</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Since %1</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why an instance has its state or its version.</extracomment>
        <translation>Reason</translation>
    </message>
    <message>
        <source>waiting</source>
        <extracomment>State of an instance: it has no configuration yet.</extracomment>
        <translation>waiting</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>starting</translation>
    </message>
    <message>
        <source>serving</source>
        <extracomment>State of an instance: it is healthy, and gets requests.</extracomment>
        <translation>serving</translation>
    </message>
    <message>
        <source>unhealthy</source>
        <translation>unhealthy</translation>
    </message>
    <message>
        <source>restarting</source>
        <translation>restarting</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>crashed</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>stopped</translation>
    </message>
    <message>
        <source>silent</source>
        <extracomment>State of an instance: its heartbeats have stopped.</extracomment>
        <translation>silent</translation>
    </message>
    <message>
        <source>token refused</source>
        <translation>token refused</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unknown</translation>
    </message>
    <message>
        <source>stored (%1)</source>
        <extracomment>These are about the version of a configuration that an instance runs. %1: its name, such as 3f9c2ab.</extracomment>
        <translation>stored (%1)</translation>
    </message>
    <message>
        <source>unconfirmed (%1)</source>
        <translation>unconfirmed (%1)</translation>
    </message>
    <message>
        <source>trying (%1)</source>
        <translation>trying (%1)</translation>
    </message>
    <message>
        <source>old (%1)</source>
        <translation>old (%1)</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>The version of an instance that has no configuration.</extracomment>
        <translation>none</translation>
    </message>
    <message>
        <source>Its file is current, but its program was not restarted or signalled.</source>
        <translation>Its file is current, but its program was not restarted or signalled.</translation>
    </message>
    <message>
        <source>Its token may not read the application.</source>
        <translation>Its token may not read the application.</translation>
    </message>
    <message>
        <source>It is still reading the application.</source>
        <extracomment>These say why an instance has no configuration.</extracomment>
        <translation>It is still reading the application.</translation>
    </message>
    <message>
        <source>The application does not exist.</source>
        <translation>The application does not exist.</translation>
    </message>
    <message>
        <source>It cannot get a secret.</source>
        <translation>It cannot get a secret.</translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesLine</name>
    <message numerus="yes">
        <source>%1, %Ln refused</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln refused</numerusform>
            <numerusform>%1, %Ln refused</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln in a rollout</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln in a rollout</numerusform>
            <numerusform>%1, %Ln in a rollout</numerusform>
        </translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>No instance is in service</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>Health and running version unknown</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%L1 of %Ln instance healthy</numerusform>
            <numerusform>%L1 of %Ln instances healthy</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1, as far as known</translation>
    </message>
    <message>
        <source>Stored version on %L1 of %L2</source>
        <extracomment>%1 and %2: numbers of instances.</extracomment>
        <translation>Stored version on %L1 of %L2</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln unconfirmed</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln unconfirmed</numerusform>
            <numerusform>%1, %Ln unconfirmed</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesTab</name>
    <message>
        <source>Instances</source>
        <extracomment>Title of a tab: the running copies of an application&apos;s program.</extracomment>
        <translation>Instances</translation>
    </message>
    <message>
        <source>Restore Working Version…</source>
        <translation>Restore Working Version…</translation>
    </message>
    <message>
        <source>Taking turns: %L1 done, %L2 trying, %L3 waiting</source>
        <extracomment>Instances get a change one after the other. %1, %2 and %3: their numbers.</extracomment>
        <translation>Taking turns: %L1 done, %L2 trying, %L3 waiting</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</translation>
    </message>
    <message>
        <source>No instance is registered. Start one with: %1</source>
        <extracomment>%1: a command.</extracomment>
        <translation>No instance is registered. Start one with: %1</translation>
    </message>
    <message>
        <source>Hurry…</source>
        <extracomment>Button: gives a change to all instances at once, instead of one after the other.</extracomment>
        <translation>Hurry…</translation>
    </message>
    <message>
        <source>See the Overview for more.</source>
        <extracomment>After the worst problem of an application. “Overview” is a page.</extracomment>
        <translation>See the Overview for more.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln site(s) without a live instance: %1.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>
            <numerusform>%Ln site has no live instance: %1.</numerusform>
            <numerusform>%Ln sites have no live instance: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hide Difference</source>
        <extracomment>Button: shows or hides how two versions of a configuration differ.</extracomment>
        <translation>Hide Difference</translation>
    </message>
    <message>
        <source>Show Difference</source>
        <translation>Show Difference</translation>
    </message>
    <message>
        <source>This version has failed on its canaries. If it is bad, the whole service will fail.</source>
        <translation>This version has failed on its canaries. If it is bad, the whole service will fail.</translation>
    </message>
</context>
<context>
    <name>nesoi::JsonEditor</name>
    <message>
        <source>F&amp;ormat</source>
        <extracomment>Formats the JSON text with line breaks and indentation.</extracomment>
        <translation>F&amp;ormat</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Undo</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Redo</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>Cu&amp;t</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Copy</translation>
    </message>
    <message>
        <source>P&amp;aste</source>
        <translation>P&amp;aste</translation>
    </message>
    <message>
        <source>F&amp;ind…</source>
        <translation>F&amp;ind…</translation>
    </message>
    <message>
        <source>Find &amp;Next</source>
        <translation>Find &amp;Next</translation>
    </message>
    <message>
        <source>Find &amp;Previous</source>
        <translation>Find &amp;Previous</translation>
    </message>
    <message>
        <source>&amp;Go to Line…</source>
        <translation>&amp;Go to Line…</translation>
    </message>
    <message>
        <source>Go to &amp;Error</source>
        <extracomment>Goes to the error in the JSON text.</extracomment>
        <translation>Go to &amp;Error</translation>
    </message>
    <message>
        <source>Zoom In</source>
        <extracomment>Increases the font size.</extracomment>
        <translation>Zoom In</translation>
    </message>
    <message>
        <source>Zoom Out</source>
        <translation>Zoom Out</translation>
    </message>
    <message>
        <source>Normal Size</source>
        <extracomment>Resets the font size.</extracomment>
        <translation>Normal Size</translation>
    </message>
    <message>
        <source>Errors in the text</source>
        <translation>Errors in the text</translation>
    </message>
    <message>
        <source>Cursor position</source>
        <translation>Cursor position</translation>
    </message>
    <message>
        <source>JSON text</source>
        <translation>JSON text</translation>
    </message>
    <message>
        <source>%1:%2 %3</source>
        <extracomment>The position of an error (line and column) and its description: &quot;3:14 This bracket is never closed.&quot;</extracomment>
        <translation>%1:%2 %3</translation>
    </message>
    <message>
        <source>Go to Line</source>
        <translation>Go to Line</translation>
    </message>
    <message>
        <source>Line, from 1 to %1:</source>
        <translation>Line, from 1 to %1:</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <extracomment>The position of the text cursor.</extracomment>
        <translation>Line %1, column %2</translation>
    </message>
    <message>
        <source>Rep&amp;lace…</source>
        <translation>Rep&amp;lace…</translation>
    </message>
    <message>
        <source>&amp;Wrap Lines</source>
        <translation>&amp;Wrap Lines</translation>
    </message>
    <message numerus="yes">
        <source>%1 (%Ln more error(s))</source>
        <extracomment>%1: the description of one error.</extracomment>
        <translation>
            <numerusform>%1 (%Ln more error)</numerusform>
            <numerusform>%1 (%Ln more errors)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (Warnings: %2)</source>
        <extracomment>%1: the description of one warning. %2: the number of all.</extracomment>
        <translation>%1 (Warnings: %2)</translation>
    </message>
</context>
<context>
    <name>nesoi::LanguageMenu</name>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Language</translation>
    </message>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the language of the desktop.</extracomment>
        <translation>&amp;Follow the system</translation>
    </message>
</context>
<context>
    <name>nesoi::ListPage</name>
    <message>
        <source>This cluster is open to everyone</source>
        <translation>This cluster is open to everyone</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything, without a token. To protect the cluster, start its nodes with a cluster key. Create the key with nesoid --new-cluster-key FILE.</source>
        <translation>Anyone who can reach a node can read and change everything, without a token. To protect the cluster, start its nodes with a cluster key. Create the key with nesoid --new-cluster-key FILE.</translation>
    </message>
    <message>
        <source>The list cannot be shown</source>
        <translation>The list cannot be shown</translation>
    </message>
    <message>
        <source>This page needs release 0.3.0. Upgrade the nodes.</source>
        <translation>This page needs release 0.3.0. Upgrade the nodes.</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>No access</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>Reading the resources…</translation>
    </message>
</context>
<context>
    <name>nesoi::MainWindow</name>
    <message>
        <source>Nesoi Console</source>
        <extracomment>Name of the program, in the title of the window. Do not translate &quot;Nesoi&quot;.</extracomment>
        <translation>Nesoi Console</translation>
    </message>
    <message>
        <source>%1 can&apos;t be reached</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 can&apos;t be reached</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>Connecting to %1…</translation>
    </message>
    <message>
        <source>About Nesoi</source>
        <translation>About Nesoi</translation>
    </message>
    <message>
        <source>Release %1, with Qt %2</source>
        <extracomment>%1 is this program&apos;s version, %2 that of the Qt library.</extracomment>
        <translation>Release %1, with Qt %2</translation>
    </message>
    <message>
        <source>Shows and edits what a Nesoi cluster holds: applications and their configuration, services and their hosts, web-hooks. Nesoi is Greek for islands.</source>
        <translation>Shows and edits what a Nesoi cluster holds: applications and their configuration, services and their hosts, web-hooks. Nesoi is Greek for islands.</translation>
    </message>
    <message>
        <source>Free software under the Apache License 2.0.</source>
        <translation>Free software under the Apache License 2.0.</translation>
    </message>
    <message>
        <source>&amp;Sign In…</source>
        <translation>&amp;Sign In…</translation>
    </message>
    <message>
        <source>&amp;Use HTTPS</source>
        <translation>&amp;Use HTTPS</translation>
    </message>
    <message>
        <source>%1 needs a token</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 needs a token</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberDetail</name>
    <message>
        <source>Release %1</source>
        <extracomment>Software version of a cluster member.</extracomment>
        <translation>Release %1</translation>
    </message>
    <message>
        <source>priority %1</source>
        <extracomment>Priority of a cluster member in the election of the leader. %1 is a number.</extracomment>
        <translation>priority %1</translation>
    </message>
    <message numerus="yes">
        <source>started %n time(s)</source>
        <extracomment>How often a cluster member has been started.</extracomment>
        <translation>
            <numerusform>started %n time</numerusform>
            <numerusform>started %n times</numerusform>
        </translation>
    </message>
    <message>
        <source>id %1</source>
        <extracomment>Id of a cluster member. %1 is 16 hexadecimal digits.</extracomment>
        <translation>id %1</translation>
    </message>
    <message>
        <source>No node selected</source>
        <extracomment>Shown instead of the description of a cluster member.</extracomment>
        <translation>No node selected</translation>
    </message>
    <message>
        <source>Choose one on the map or in the table.</source>
        <translation>Choose one on the map or in the table.</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberModel</name>
    <message>
        <source>%1 ms</source>
        <extracomment>A number of milliseconds.</extracomment>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>How far the node&apos;s clock is ahead of the clock of the node that the console is connected to.</source>
        <translation>How far the node&apos;s clock is ahead of the clock of the node that the console is connected to.</translation>
    </message>
    <message>
        <source>Address</source>
        <extracomment>Title of a column: the address of a member of the cluster.</extracomment>
        <translation>Address</translation>
    </message>
    <message>
        <source>Role</source>
        <extracomment>Title of a column: whether a member is the leader or a voter, and whether the console is connected to it.</extracomment>
        <translation>Role</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a member is alive.</extracomment>
        <translation>State</translation>
    </message>
    <message>
        <source>Clock</source>
        <extracomment>Title of a column: how far a member&apos;s clock is ahead.</extracomment>
        <translation>Clock</translation>
    </message>
    <message>
        <source>Release</source>
        <extracomment>Title of a column: the version of a member&apos;s software.</extracomment>
        <translation>Release</translation>
    </message>
    <message>
        <source>Lag</source>
        <extracomment>Title of a column: whether a member has all changes.</extracomment>
        <translation>Lag</translation>
    </message>
    <message>
        <source>A node lags if it has not compared its data with another node for a minute.</source>
        <translation>A node lags if it has not compared its data with another node for a minute.</translation>
    </message>
    <message>
        <source>Memory</source>
        <extracomment>Title of a column: how much memory a member uses.</extracomment>
        <translation>Memory</translation>
    </message>
    <message>
        <source>unknown</source>
        <extracomment>Of the memory or the number of resources of a member.</extracomment>
        <translation>unknown</translation>
    </message>
    <message>
        <source>Resources</source>
        <extracomment>Title of a column: how many resources a member stores.</extracomment>
        <translation>Resources</translation>
    </message>
    <message>
        <source>Applications, schemas, web-hooks, hosts, and the marks of hosts that are out of service.</source>
        <translation>Applications, schemas, web-hooks, hosts, and the marks of hosts that are out of service.</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberTexts</name>
    <message>
        <source>alive</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>alive</translation>
    </message>
    <message>
        <source>suspect</source>
        <extracomment>State of a member of the cluster: it has sent nothing for longer than usual</extracomment>
        <translation>suspect</translation>
    </message>
    <message>
        <source>dead</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>dead</translation>
    </message>
    <message>
        <source>left</source>
        <extracomment>State of a member of the cluster: it has shut down and left the cluster</extracomment>
        <translation>left</translation>
    </message>
    <message>
        <source>leader</source>
        <extracomment>Mark of the leader of the cluster</extracomment>
        <translation>leader</translation>
    </message>
    <message>
        <source>connected here</source>
        <extracomment>Mark of the member to which this program is connected</extracomment>
        <translation>connected here</translation>
    </message>
    <message numerus="yes">
        <source>%Ln second(s)</source>
        <translation>
            <numerusform>%Ln second</numerusform>
            <numerusform>%Ln seconds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln minute(s)</source>
        <translation>
            <numerusform>%Ln minute</numerusform>
            <numerusform>%Ln minutes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln hour(s)</source>
        <translation>
            <numerusform>%Ln hour</numerusform>
            <numerusform>%Ln hours</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <translation>
            <numerusform>%Ln day</numerusform>
            <numerusform>%Ln days</numerusform>
        </translation>
    </message>
    <message>
        <source>lags by %1 s</source>
        <extracomment>Of a member of the cluster: it may lack changes since then; %1 is a number of seconds. Must be as short as possible.</extracomment>
        <translation>lags by %1 s</translation>
    </message>
    <message>
        <source>lag unknown</source>
        <extracomment>Of a member of the cluster: it is not known whether it has all changes. Must be as short as possible.</extracomment>
        <translation>lag unknown</translation>
    </message>
    <message>
        <source>up to date</source>
        <extracomment>Of a member of the cluster: it has all changes. Must be as short as possible.</extracomment>
        <translation>up to date</translation>
    </message>
    <message>
        <source>voter</source>
        <extracomment>Mark of a node that counts towards the majority</extracomment>
        <translation>voter</translation>
    </message>
    <message>
        <source>outgoing voter</source>
        <extracomment>Mark of a node that counts towards the majority until the change of the voters is complete</extracomment>
        <translation>outgoing voter</translation>
    </message>
    <message>
        <source>The last change of the voters is not complete. Keep the former voters running.</source>
        <translation>The last change of the voters is not complete. Keep the former voters running.</translation>
    </message>
    <message>
        <source>No voters are declared, so all nodes that have not left count towards the majority.</source>
        <translation>No voters are declared, so all nodes that have not left count towards the majority.</translation>
    </message>
    <message>
        <source>Live voters: %L1 of %L2. A majority needs %L3.</source>
        <extracomment>%1 to %3 are numbers of nodes.</extracomment>
        <translation>Live voters: %L1 of %L2. A majority needs %L3.</translation>
    </message>
    <message>
        <source>in a minority</source>
        <extracomment>State of a member of the cluster: it reaches no majority of the members</extracomment>
        <translation>in a minority</translation>
    </message>
    <message>
        <source>running, but cut off</source>
        <extracomment>State of a member of the cluster: it responds to the console, but reaches no majority of the members</extracomment>
        <translation>running, but cut off</translation>
    </message>
    <message>
        <source>running, but out of reach</source>
        <extracomment>State of a member of the cluster: it responds to the console, but not to the connected node</extracomment>
        <translation>running, but out of reach</translation>
    </message>
</context>
<context>
    <name>nesoi::MembersPage</name>
    <message>
        <source>Copied %1.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Copied %1.</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodes</translation>
    </message>
    <message>
        <source>Cluster “%1”, as %2 sees it</source>
        <translation>Cluster “%1”, as %2 sees it</translation>
    </message>
    <message>
        <source>Connect to this &amp;Node</source>
        <extracomment>Connects the console to the selected node of the cluster.</extracomment>
        <translation>Connect to this &amp;Node</translation>
    </message>
    <message>
        <source>Copy A&amp;ddress</source>
        <translation>Copy A&amp;ddress</translation>
    </message>
    <message>
        <source>&amp;Remove from Cluster…</source>
        <translation>&amp;Remove from Cluster…</translation>
    </message>
    <message>
        <source>Co&amp;mpare With This Node</source>
        <extracomment>Compares the data of the selected node with that of the node to which the console is connected.</extracomment>
        <translation>Co&amp;mpare With This Node</translation>
    </message>
    <message>
        <source>Only an administrator with a writable connection can hand over the vote.</source>
        <translation>Only an administrator with a writable connection can hand over the vote.</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote…</source>
        <translation>&amp;Hand Over Vote…</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeDialog</name>
    <message>
        <source>Merge</source>
        <translation>Merge</translation>
    </message>
    <message>
        <source>%1 was changed elsewhere</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 was changed elsewhere</translation>
    </message>
    <message>
        <source>The file of %1 was changed elsewhere</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>The file of %1 was changed elsewhere</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Show secrets</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Discard what you have entered?</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeView</name>
    <message>
        <source>Take &amp;Mine</source>
        <extracomment>Resolves a conflict between the changes of two users.</extracomment>
        <translation>Take &amp;Mine</translation>
    </message>
    <message>
        <source>Take &amp;Theirs</source>
        <translation>Take &amp;Theirs</translation>
    </message>
    <message>
        <source>Take &amp;Both</source>
        <translation>Take &amp;Both</translation>
    </message>
    <message>
        <source>&amp;Next Conflict</source>
        <translation>&amp;Next Conflict</translation>
    </message>
    <message>
        <source>&amp;Previous Conflict</source>
        <translation>&amp;Previous Conflict</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Cancel</translation>
    </message>
    <message>
        <source>Mine: what I wrote</source>
        <extracomment>Title of the text that the user has written.</extracomment>
        <translation>Mine: what I wrote</translation>
    </message>
    <message>
        <source>Base: what both started from</source>
        <extracomment>Title of the text that two users have changed.</extracomment>
        <translation>Base: what both started from</translation>
    </message>
    <message>
        <source>Theirs: what is stored now</source>
        <extracomment>Title of the text that another user has written meanwhile.</extracomment>
        <translation>Theirs: what is stored now</translation>
    </message>
    <message>
        <source>Result</source>
        <extracomment>Title of the text that combines the changes of two users.</extracomment>
        <translation>Result</translation>
    </message>
    <message>
        <source>Conflict %1: take mine, theirs or both, or write the result here.</source>
        <translation>Conflict %1: take mine, theirs or both, or write the result here.</translation>
    </message>
    <message numerus="yes">
        <source>%n conflict(s) left</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>%n conflict left</numerusform>
            <numerusform>%n conflicts left</numerusform>
        </translation>
    </message>
    <message>
        <source>No conflict is left</source>
        <translation>No conflict is left</translation>
    </message>
    <message numerus="yes">
        <source>%n other change(s) merged automatically</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>%n other change merged automatically</numerusform>
            <numerusform>%n other changes merged automatically</numerusform>
        </translation>
    </message>
    <message>
        <source>Conflict %1 of %2</source>
        <extracomment>The selected conflict: &quot;Conflict 2 of 5&quot;.</extracomment>
        <translation>Conflict %1 of %2</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <extracomment>Button: ends the merging. The user then reviews the result.</extracomment>
        <translation>C&amp;ontinue</translation>
    </message>
</context>
<context>
    <name>nesoi::NameField</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>“%1” already exists. Choose another name.</translation>
    </message>
    <message>
        <source>A name can have at most 128 characters.</source>
        <translation>A name can have at most 128 characters.</translation>
    </message>
    <message>
        <source>“%1” is a reserved name. Choose another one.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>“%1” is a reserved name. Choose another one.</translation>
    </message>
    <message>
        <source>A name can contain only the letters A to Z and a to z, digits, “.”, “_” and “-”, and must not be “.” or “..”.</source>
        <translation>A name can contain only the letters A to Z and a to z, digits, “.”, “_” and “-”, and must not be “.” or “..”.</translation>
    </message>
</context>
<context>
    <name>nesoi::OfflineNotice</name>
    <message>
        <source>Retry now</source>
        <extracomment>Button: tries to connect now, without waiting for the next attempt.</extracomment>
        <translation>Retry now</translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n second(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Last known state, %n second old. Reconnecting…</numerusform>
            <numerusform>Last known state, %n seconds old. Reconnecting…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n minute(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Last known state, %n minute old. Reconnecting…</numerusform>
            <numerusform>Last known state, %n minutes old. Reconnecting…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n hour(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Last known state, %n hour old. Reconnecting…</numerusform>
            <numerusform>Last known state, %n hours old. Reconnecting…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n day(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Last known state, %n day old. Reconnecting…</numerusform>
            <numerusform>Last known state, %n days old. Reconnecting…</numerusform>
        </translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Sign In…</translation>
    </message>
    <message>
        <source>This is the last known state. Sign in to continue. Your unsent changes are kept.</source>
        <translation>This is the last known state. Sign in to continue. Your unsent changes are kept.</translation>
    </message>
</context>
<context>
    <name>nesoi::OpenIdLogin</name>
    <message>
        <source>The provider must use HTTPS, but “%1” does not.</source>
        <translation>The provider must use HTTPS, but “%1” does not.</translation>
    </message>
    <message>
        <source>Cannot read a PEM certificate from %1.</source>
        <translation>Cannot read a PEM certificate from %1.</translation>
    </message>
    <message>
        <source>The provider has refused the request: %1</source>
        <translation>The provider has refused the request: %1</translation>
    </message>
    <message>
        <source>The response (HTTP status %1) is not that of an OpenID provider. Check the issuer.</source>
        <translation>The response (HTTP status %1) is not that of an OpenID provider. Check the issuer.</translation>
    </message>
    <message>
        <source>The provider calls itself “%1”. If you trust it, enter that as the issuer.</source>
        <translation>The provider calls itself “%1”. If you trust it, enter that as the issuer.</translation>
    </message>
    <message>
        <source>The provider does not offer the device flow. Ask its administrator to enable it.</source>
        <translation>The provider does not offer the device flow. Ask its administrator to enable it.</translation>
    </message>
    <message>
        <source>The provider has sent no code, or no page with HTTPS on which to enter it.</source>
        <translation>The provider has sent no code, or no page with HTTPS on which to enter it.</translation>
    </message>
    <message>
        <source>The code has expired. Sign in again.</source>
        <translation>The code has expired. Sign in again.</translation>
    </message>
    <message>
        <source>The provider has sent no ID token. The scopes must include “openid”.</source>
        <translation>The provider has sent no ID token. The scopes must include “openid”.</translation>
    </message>
    <message>
        <source>The provider does not renew ID tokens.</source>
        <translation>The provider does not renew ID tokens.</translation>
    </message>
</context>
<context>
    <name>nesoi::OverviewPage</name>
    <message>
        <source>Overview</source>
        <extracomment>Title of the page that summarizes the state of the cluster.</extracomment>
        <translation>Overview</translation>
    </message>
    <message>
        <source>Cluster “%1”, through %2</source>
        <extracomment>%1 is the name of a cluster, %2 the address of the node to which the console is connected.</extracomment>
        <translation>Cluster “%1”, through %2</translation>
    </message>
    <message>
        <source>Recent changes</source>
        <translation>Recent changes</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln application</numerusform>
            <numerusform>%Ln applications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln service</numerusform>
            <numerusform>%Ln services</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln host</numerusform>
            <numerusform>%Ln hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs a valid token. Sign in.</source>
        <translation>The cluster needs a valid token. Sign in.</translation>
    </message>
    <message>
        <source>Cannot reach any node. The console keeps trying.</source>
        <translation>Cannot reach any node. The console keeps trying.</translation>
    </message>
    <message>
        <source>Problems and rollouts</source>
        <translation>Problems and rollouts</translation>
    </message>
    <message>
        <source>Your token cannot see whether other tokens expire.</source>
        <translation>Your token cannot see whether other tokens expire.</translation>
    </message>
    <message>
        <source>Upgrade all nodes to release 0.4.0 or later.</source>
        <translation>Upgrade all nodes to release 0.4.0 or later.</translation>
    </message>
    <message>
        <source>The warning could not be acknowledged</source>
        <translation>The warning could not be acknowledged</translation>
    </message>
    <message>
        <source>It is not known whether the warning was acknowledged</source>
        <translation>It is not known whether the warning was acknowledged</translation>
    </message>
    <message>
        <source>no site</source>
        <translation>no site</translation>
    </message>
    <message>
        <source>others</source>
        <extracomment>Stands for the remaining sites of an application.</extracomment>
        <translation>others</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%L1 of %Ln instance healthy</numerusform>
            <numerusform>%L1 of %Ln instances healthy</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodes</translation>
    </message>
    <message>
        <source>Running applications</source>
        <translation>Running applications</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>Health and running version unknown</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</translation>
    </message>
    <message>
        <source>No application has instances. They appear here when you start them with “nesoi run --srv”.</source>
        <translation>No application has instances. They appear here when you start them with “nesoi run --srv”.</translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>No instance is in service</translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1, as far as known</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchBar</name>
    <message>
        <source>All instances</source>
        <translation>All instances</translation>
    </message>
    <message>
        <source>Show for</source>
        <extracomment>Before a list with &quot;All instances&quot;, labels and instances. It chooses whose configuration file is shown.</extracomment>
        <translation>Show for</translation>
    </message>
    <message>
        <source>A patch keeps only your values, not your comments, order or layout.</source>
        <translation>A patch keeps only your values, not your comments, order or layout.</translation>
    </message>
    <message>
        <source>This instance gets this file. To edit it, choose a label or all instances.</source>
        <translation>This instance gets this file. To edit it, choose a label or all instances.</translation>
    </message>
    <message>
        <source>Values that you change here become the patch for “%1”.</source>
        <extracomment>%1: a label of instances, or the name of a host.</extracomment>
        <translation>Values that you change here become the patch for “%1”.</translation>
    </message>
    <message>
        <source>Patches override the marked lines.</source>
        <translation>Patches override the marked lines.</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchEdit</name>
    <message>
        <source>The file has a syntax error.</source>
        <translation>The file has a syntax error.</translation>
    </message>
    <message>
        <source>A patch needs a file with keys at its top level.</source>
        <translation>A patch needs a file with keys at its top level.</translation>
    </message>
    <message>
        <source>A patch cannot hold this change of “%1”. It cannot set null, and changes only the first document of a file. Make the change for all instances.</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. Do not translate &quot;null&quot;.</extracomment>
        <translation>A patch cannot hold this change of “%1”. It cannot set null, and changes only the first document of a file. Make the change for all instances.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanDialog</name>
    <message>
        <source>Undo…</source>
        <translation>Undo…</translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation>Redo…</translation>
    </message>
    <message numerus="yes">
        <source>Redo %Ln change(s)</source>
        <translation>
            <numerusform>Redo %Ln change</numerusform>
            <numerusform>Redo %Ln changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) redone</source>
        <translation>
            <numerusform>%Ln change redone</numerusform>
            <numerusform>%Ln changes redone</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) came back and were kept</source>
        <translation>
            <numerusform>%Ln host came back and was kept</numerusform>
            <numerusform>%Ln hosts came back and were kept</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed</source>
        <translation>
            <numerusform>%Ln resource changed</numerusform>
            <numerusform>%Ln resources changed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln other(s) could not be changed.</source>
        <translation>
            <numerusform>%Ln other could not be changed.</numerusform>
            <numerusform>%Ln others could not be changed.</numerusform>
        </translation>
    </message>
    <message>
        <source>Resources</source>
        <translation>Resources</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Titles of two texts: the stored one, and the one after a change is sent.</extracomment>
        <translation>Now</translation>
    </message>
    <message>
        <source>After sending</source>
        <translation>After sending</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Reason</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>Reason, for the history (optional)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progress</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>Reading the resources…</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Sending…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed. The others are in the list.</source>
        <translation>
            <numerusform>%Ln resource changed. The others are in the list.</numerusform>
            <numerusform>%Ln resources changed. The others are in the list.</numerusform>
        </translation>
    </message>
    <message>
        <source>The operation failed.</source>
        <translation>The operation failed.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) will be changed on %1.</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>%Ln resource will be changed on %1.</numerusform>
            <numerusform>%Ln resources will be changed on %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln cannot be changed: the list says why.</source>
        <translation>
            <numerusform>%Ln cannot be changed: the list says why.</numerusform>
            <numerusform>%Ln cannot be changed: the list says why.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln need(s) no change.</source>
        <translation>
            <numerusform>%Ln needs no change.</numerusform>
            <numerusform>%Ln need no change.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>In %Ln resource(s), changes are left out. Secrets and “for” are sent only if you choose them.</source>
        <translation>
            <numerusform>In %Ln resource, changes are left out. Secrets and “for” are sent only if you choose them.</numerusform>
            <numerusform>In %Ln resources, changes are left out. Secrets and “for” are sent only if you choose them.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Send</source>
        <extracomment>Button: sends the displayed changes to the node.</extracomment>
        <translation>&amp;Send</translation>
    </message>
    <message>
        <source>&amp;Review Again</source>
        <extracomment>Button: reads the resources again that could not be changed, and shows the differences.</extracomment>
        <translation>&amp;Review Again</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Close</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancel</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <extracomment>Button: stops sending changes. Resources that were not changed yet stay as they are.</extracomment>
        <translation>S&amp;top</translation>
    </message>
    <message>
        <source>The node has accepted the change with warnings</source>
        <translation>The node has accepted the change with warnings</translation>
    </message>
    <message>
        <source>%1 will not be changed on %2.</source>
        <extracomment>Here and in the next texts, %1 is the path of a resource, and %2 the name of a cluster.</extracomment>
        <translation>%1 will not be changed on %2.</translation>
    </message>
    <message>
        <source>%1 will be put back in service on %2.</source>
        <translation>%1 will be put back in service on %2.</translation>
    </message>
    <message>
        <source>%1 will be taken out of service on %2.</source>
        <translation>%1 will be taken out of service on %2.</translation>
    </message>
    <message>
        <source>%1 will be deleted on %2.</source>
        <translation>%1 will be deleted on %2.</translation>
    </message>
    <message>
        <source>%1 will be created on %2.</source>
        <translation>%1 will be created on %2.</translation>
    </message>
    <message>
        <source>%1 will be changed on %2.</source>
        <translation>%1 will be changed on %2.</translation>
    </message>
    <message>
        <source>The operation on %1 failed.</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>The operation on %1 failed.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be deleted.</source>
        <translation>
            <numerusform>%Ln of them will be deleted.</numerusform>
            <numerusform>%Ln of them will be deleted.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>&amp;Delete</translation>
    </message>
    <message>
        <source>&amp;Send and Delete</source>
        <translation>&amp;Send and Delete</translation>
    </message>
    <message>
        <source>%1 will be changed by a rollout on %2.</source>
        <translation>%1 will be changed by a rollout on %2.</translation>
    </message>
    <message>
        <source>The change takes effect at once, without a rollout or approvals. The history marks it as an emergency.</source>
        <translation>The change takes effect at once, without a rollout or approvals. The history marks it as an emergency.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be rolled out.</source>
        <translation>
            <numerusform>%Ln of them will be rolled out.</numerusform>
            <numerusform>%Ln of them will be rolled out.</numerusform>
        </translation>
    </message>
    <message>
        <source>Reason (required)</source>
        <translation>Reason (required)</translation>
    </message>
    <message>
        <source>Start Rollout</source>
        <translation>Start Rollout</translation>
    </message>
    <message>
        <source>A change of %1 will be proposed on %2.</source>
        <translation>A change of %1 will be proposed on %2.</translation>
    </message>
    <message>
        <source>Propose</source>
        <extracomment>Button: asks other people to approve a change.</extracomment>
        <translation>Propose</translation>
    </message>
    <message>
        <source>The rollout skips the approvals, the metric and the minimum bake time. The history marks it as an emergency.</source>
        <translation>The rollout skips the approvals, the metric and the minimum bake time. The history marks it as an emergency.</translation>
    </message>
    <message>
        <source>Propose a change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Propose a change of %1</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanEffects</name>
    <message numerus="yes">
        <source>…and %Ln more</source>
        <extracomment>Ends a list that does not show all entries.</extracomment>
        <translation>
            <numerusform>…and %Ln more</numerusform>
            <numerusform>…and %Ln more</numerusform>
        </translation>
    </message>
    <message>
        <source>Your token does not have permission to read all hosts, so this review may miss instances.</source>
        <translation>Your token does not have permission to read all hosts, so this review may miss instances.</translation>
    </message>
    <message>
        <source>The hosts are still being read, so this review may miss instances.</source>
        <translation>The hosts are still being read, so this review may miss instances.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) affected: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln running instance affected: %1</numerusform>
            <numerusform>%Ln running instances affected: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) use an application that will no longer exist: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln running instance uses an application that will no longer exist: %1</numerusform>
            <numerusform>%Ln running instances use an application that will no longer exist: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>No registered instance is affected. Only instances that run with --srv are registered.</source>
        <translation>No registered instance is affected. Only instances that run with --srv are registered.</translation>
    </message>
    <message>
        <source>everything</source>
        <extracomment>In parentheses after the name of a patch: it replaces the whole configuration.</extracomment>
        <translation>everything</translation>
    </message>
    <message>
        <source>Patches for %1: %2</source>
        <extracomment>%1: names of hosts. %2: names of patches in the member “for”, each with the keys that it sets.</extracomment>
        <translation>Patches for %1: %2</translation>
    </message>
    <message>
        <source>“for” has no effect, because it is not an object.</source>
        <translation>“for” has no effect, because it is not an object.</translation>
    </message>
    <message>
        <source>The patch “%1” replaces the whole configuration. Only an object can change single keys of an object.</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>The patch “%1” replaces the whole configuration. Only an object can change single keys of an object.</translation>
    </message>
    <message>
        <source>The patch “%1” adds a key “config”. Write its keys without “config” around them.</source>
        <extracomment>Do not translate “config”.</extracomment>
        <translation>The patch “%1” adds a key “config”. Write its keys without “config” around them.</translation>
    </message>
    <message>
        <source>No running instance has the name or the label “%1”.</source>
        <translation>No running instance has the name or the label “%1”.</translation>
    </message>
    <message>
        <source>The current secret of the web-hook will be lost. Undo cannot restore it.</source>
        <translation>The current secret of the web-hook will be lost. Undo cannot restore it.</translation>
    </message>
    <message>
        <source>“nesoi run” writes this host, so its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>“nesoi run” writes this host, so its next heartbeat reverts the change.</translation>
    </message>
    <message>
        <source>If “nesoi run” or another program writes this host, its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>If “nesoi run” or another program writes this host, its next heartbeat reverts the change.</translation>
    </message>
    <message>
        <source>This ends the rollout that is running or waiting for this application.</source>
        <translation>This ends the rollout that is running or waiting for this application.</translation>
    </message>
    <message>
        <source>No instance in service gets a different configuration.</source>
        <translation>No instance in service gets a different configuration.</translation>
    </message>
    <message>
        <source>The configuration changes only for: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>The configuration changes only for: %1</translation>
    </message>
    <message>
        <source>Affected, but not in service: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Affected, but not in service: %1</translation>
    </message>
    <message>
        <source>This replaces the proposal that is waiting. Its approvals no longer count.</source>
        <translation>This replaces the proposal that is waiting. Its approvals no longer count.</translation>
    </message>
    <message>
        <source>Unhealthy instances get this change once it is stored. They cannot try it in a rollout.</source>
        <translation>Unhealthy instances get this change once it is stored. They cannot try it in a rollout.</translation>
    </message>
    <message>
        <source>This change builds on a version that instances have refused. Unless it fixes the cause, it will fail too. The tab “Instances” leads back to the version that works.</source>
        <translation>This change builds on a version that instances have refused. Unless it fixes the cause, it will fail too. The tab “Instances” leads back to the version that works.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanModel</name>
    <message>
        <source>left out</source>
        <extracomment>What a plan does to a resource: nothing, because the user has not chosen it.</extracomment>
        <translation>left out</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes</source>
        <extracomment>How many of the changes of a resource the user has chosen.</extracomment>
        <translation>%L1 of %L2 changes</translation>
    </message>
    <message>
        <source>delete</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>delete</translation>
    </message>
    <message>
        <source>create</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>create</translation>
    </message>
    <message>
        <source>change</source>
        <translation>change</translation>
    </message>
    <message>
        <source>put back</source>
        <extracomment>What a plan does to a host: it is in service afterwards, or out of service.</extracomment>
        <translation>put back</translation>
    </message>
    <message>
        <source>take out</source>
        <translation>take out</translation>
    </message>
    <message>
        <source>roll out</source>
        <extracomment>What a plan does to an application.</extracomment>
        <translation>roll out</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRollout</name>
    <message>
        <source>The policy “%1” allows this only in an emergency.</source>
        <translation>The policy “%1” allows this only in an emergency.</translation>
    </message>
    <message>
        <source>A rollout changes only the configuration. Leave out the changes to %1, or send them without a rollout.</source>
        <extracomment>%1: names of fields of a JSON document.</extracomment>
        <translation>A rollout changes only the configuration. Leave out the changes to %1, or send them without a rollout.</translation>
    </message>
    <message>
        <source>No running instance can try the change. Start one, or allow an untested change.</source>
        <translation>No running instance can try the change. Start one, or allow an untested change.</translation>
    </message>
    <message>
        <source>The policy “%1” requires a rollout.</source>
        <translation>The policy “%1” requires a rollout.</translation>
    </message>
    <message numerus="yes">
        <source>The policy “%1” requires a rollout, which starts after %Ln approval(s).</source>
        <translation>
            <numerusform>The policy “%1” requires a rollout, which starts after %Ln approval.</numerusform>
            <numerusform>The policy “%1” requires a rollout, which starts after %Ln approvals.</numerusform>
        </translation>
    </message>
    <message>
        <source>A rollout distributes a file, so the configuration will be stored as a JSON file.</source>
        <translation>A rollout distributes a file, so the configuration will be stored as a JSON file.</translation>
    </message>
    <message>
        <source>Rollout started: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>Rollout started: %1</translation>
    </message>
    <message>
        <source>Rollout proposed, but not started yet: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>Rollout proposed, but not started yet: %1</translation>
    </message>
    <message>
        <source>Your token may not bypass the policy “%1”. Ask an administrator.</source>
        <translation>Your token may not bypass the policy “%1”. Ask an administrator.</translation>
    </message>
    <message>
        <source>Another rollout of this application is running. Wait for its end, or abort it.</source>
        <translation>Another rollout of this application is running. Wait for its end, or abort it.</translation>
    </message>
    <message>
        <source>The proposal of another user is waiting. It must be approved or rejected first.</source>
        <translation>The proposal of another user is waiting. It must be approved or rejected first.</translation>
    </message>
    <message>
        <source>The policy “%1” forbids untested changes. Start an instance that can try the change.</source>
        <translation>The policy “%1” forbids untested changes. Start an instance that can try the change.</translation>
    </message>
    <message>
        <source>A restart budget applies, so the instances will take turns. To give them the change at once, tick “Emergency”.</source>
        <translation>A restart budget applies, so the instances will take turns. To give them the change at once, tick “Emergency”.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRun</name>
    <message>
        <source>This connection is read-only.</source>
        <translation>This connection is read-only.</translation>
    </message>
    <message>
        <source>Your token has no write permission on this resource.</source>
        <translation>Your token has no write permission on this resource.</translation>
    </message>
    <message>
        <source>Another user has just changed this resource.</source>
        <translation>Another user has just changed this resource.</translation>
    </message>
    <message>
        <source>It is not known whether this resource was changed. Review it again.</source>
        <translation>It is not known whether this resource was changed. Review it again.</translation>
    </message>
    <message>
        <source>The web-hook loses its secret, because nodes never show it. Enter it again afterwards.</source>
        <translation>The web-hook loses its secret, because nodes never show it. Enter it again afterwards.</translation>
    </message>
    <message>
        <source>Its earlier content is no longer known.</source>
        <translation>Its earlier content is no longer known.</translation>
    </message>
    <message>
        <source>Line %L1: %2</source>
        <extracomment>%1: the number of a line. %2: a warning about it.</extracomment>
        <translation>Line %L1: %2</translation>
    </message>
    <message>
        <source>The response with the secret was lost. Rotate the token to get a new one.</source>
        <translation>The response with the secret was lost. Rotate the token to get a new one.</translation>
    </message>
    <message>
        <source>The resource has changed since your first attempt, and may already contain your change. Check the difference, so that you do not make the change twice.</source>
        <translation>The resource has changed since your first attempt, and may already contain your change. Check the difference, so that you do not make the change twice.</translation>
    </message>
</context>
<context>
    <name>nesoi::Planners</name>
    <message>
        <source>The token gets a new secret, which is shown only once.</source>
        <translation>The token gets a new secret, which is shown only once.</translation>
    </message>
    <message>
        <source>If the web-hook had a secret, it is restored without the secret. Enter the secret again afterwards.</source>
        <translation>If the web-hook had a secret, it is restored without the secret. Enter the secret again afterwards.</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>This resource has been changed in the meantime.</translation>
    </message>
    <message>
        <source>Its earlier content is not known.</source>
        <translation>Its earlier content is not known.</translation>
    </message>
    <message>
        <source>Delete the application %1?</source>
        <translation>Delete the application %1?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln application(s)?</source>
        <translation>
            <numerusform>Delete %Ln application?</numerusform>
            <numerusform>Delete %Ln applications?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the host %1 of %2?</source>
        <extracomment>%1: name of a host, %2: name of a service.</extracomment>
        <translation>Delete the host %1 of %2?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln host(s)?</source>
        <translation>
            <numerusform>Delete %Ln host?</numerusform>
            <numerusform>Delete %Ln hosts?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the token %1?</source>
        <translation>Delete the token %1?</translation>
    </message>
    <message>
        <source>Delete the schema of %1?</source>
        <translation>Delete the schema of %1?</translation>
    </message>
    <message>
        <source>Remove the web-hook %1?</source>
        <translation>Remove the web-hook %1?</translation>
    </message>
    <message numerus="yes">
        <source>Remove %Ln web-hook(s)?</source>
        <translation>
            <numerusform>Remove %Ln web-hook?</numerusform>
            <numerusform>Remove %Ln web-hooks?</numerusform>
        </translation>
    </message>
    <message>
        <source>The service %1 has no other hosts, so it will disappear as well.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>The service %1 has no other hosts, so it will disappear as well.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) have no other hosts, so they will disappear as well.</source>
        <translation>
            <numerusform>%Ln service has no other hosts, so it will disappear as well.</numerusform>
            <numerusform>%Ln services have no other hosts, so they will disappear as well.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hosts that come back before they are deleted are kept.</source>
        <translation>Hosts that come back before they are deleted are kept.</translation>
    </message>
    <message>
        <source>Clients no longer find it. If it is still running, it may register itself again.</source>
        <translation>Clients no longer find it. If it is still running, it may register itself again.</translation>
    </message>
    <message>
        <source>Clients no longer find them. Those that are still running may register themselves again.</source>
        <translation>Clients no longer find them. Those that are still running may register themselves again.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) stay, and are notified of the deletion.</source>
        <translation>
            <numerusform>%Ln web-hook stays, and is notified of the deletion.</numerusform>
            <numerusform>%Ln web-hooks stay, and are notified of the deletion.</numerusform>
        </translation>
    </message>
    <message>
        <source>Its users lose access at once. A new token with the same name gets a different secret.</source>
        <translation>Its users lose access at once. A new token with the same name gets a different secret.</translation>
    </message>
    <message>
        <source>Its receiver will no longer be notified.</source>
        <translation>Its receiver will no longer be notified.</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>It has been deleted.</translation>
    </message>
    <message>
        <source>This web-hook has a secret, which nodes never show. Create the new web-hook yourself, and enter the secret there.</source>
        <translation>This web-hook has a secret, which nodes never show. Create the new web-hook yourself, and enter the secret there.</translation>
    </message>
    <message>
        <source>The resource was changed after it was copied, so both the original and the copy exist.</source>
        <translation>The resource was changed after it was copied, so both the original and the copy exist.</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 already exists.</translation>
    </message>
    <message numerus="yes">
        <source>Undo %Ln change(s)</source>
        <translation>
            <numerusform>Undo %Ln change</numerusform>
            <numerusform>Undo %Ln changes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) undone</source>
        <translation>
            <numerusform>%Ln change undone</numerusform>
            <numerusform>%Ln changes undone</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Restore %1</translation>
    </message>
    <message>
        <source>%1 was restored</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 was restored</translation>
    </message>
    <message>
        <source>Save %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Save %1</translation>
    </message>
    <message>
        <source>%1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 was saved</translation>
    </message>
    <message>
        <source>%1 was deleted</source>
        <extracomment>%1: name of a resource.</extracomment>
        <translation>%1 was deleted</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) deleted</source>
        <extracomment>Number of applications, hosts or web-hooks.</extracomment>
        <translation>
            <numerusform>%Ln resource deleted</numerusform>
            <numerusform>%Ln resources deleted</numerusform>
        </translation>
    </message>
    <message>
        <source>The host has come back, so it is kept.</source>
        <translation>The host has come back, so it is kept.</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>Rename %1 to %2</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <extracomment>Button: changes the name of the resource.</extracomment>
        <translation>&amp;Rename</translation>
    </message>
    <message>
        <source>Web-hooks, token rules and the history stay with the old name.</source>
        <translation>Web-hooks, token rules and the history stay with the old name.</translation>
    </message>
    <message>
        <source>%1 is now called %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>%1 is now called %2</translation>
    </message>
    <message numerus="yes">
        <source>Take %Ln host(s) out of service</source>
        <translation>
            <numerusform>Take %Ln host out of service</numerusform>
            <numerusform>Take %Ln hosts out of service</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Put %Ln host(s) back in service</source>
        <translation>
            <numerusform>Put %Ln host back in service</numerusform>
            <numerusform>Put %Ln hosts back in service</numerusform>
        </translation>
    </message>
    <message>
        <source>Clients do not find a host that is out of service, even if it sends heartbeats or restarts.</source>
        <translation>Clients do not find a host that is out of service, even if it sends heartbeats or restarts.</translation>
    </message>
    <message>
        <source>&amp;Take Out of Service</source>
        <translation>&amp;Take Out of Service</translation>
    </message>
    <message>
        <source>&amp;Put Back in Service</source>
        <translation>&amp;Put Back in Service</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) taken out of service</source>
        <translation>
            <numerusform>%Ln host taken out of service</numerusform>
            <numerusform>%Ln hosts taken out of service</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) put back in service</source>
        <translation>
            <numerusform>%Ln host put back in service</numerusform>
            <numerusform>%Ln hosts put back in service</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the policy %1?</source>
        <translation>Delete the policy %1?</translation>
    </message>
    <message>
        <source>This also undoes later changes. Clear the boxes of those that should stay.</source>
        <translation>This also undoes later changes. Clear the boxes of those that should stay.</translation>
    </message>
    <message>
        <source>A floor holds this host, so clients still use it.</source>
        <translation>A floor holds this host, so clients still use it.</translation>
    </message>
    <message>
        <source>This returns to the last version that worked, and undoes all later changes.</source>
        <translation>This returns to the last version that worked, and undoes all later changes.</translation>
    </message>
    <message>
        <source>This change does not fit the stored version. Edit that version instead.</source>
        <translation>This change does not fit the stored version. Edit that version instead.</translation>
    </message>
    <message>
        <source>A later change has also changed %1. Undo that change first.</source>
        <translation>A later change has also changed %1. Undo that change first.</translation>
    </message>
    <message>
        <source>Apply the change of %1 again</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Apply the change of %1 again</translation>
    </message>
    <message>
        <source>Another change has also changed %1. Use “Merge…” on the page “Changes”.</source>
        <translation>Another change has also changed %1. Use “Merge…” on the page “Changes”.</translation>
    </message>
</context>
<context>
    <name>nesoi::PoliciesPage</name>
    <message>
        <source>Policies</source>
        <translation>Policies</translation>
    </message>
    <message>
        <source>&amp;New Policy…</source>
        <translation>&amp;New Policy…</translation>
    </message>
    <message>
        <source>Name</source>
        <extracomment>Titles of columns: the name of a policy, the paths that it covers, and its main rule.</extracomment>
        <translation>Name</translation>
    </message>
    <message>
        <source>There are no policies yet</source>
        <translation>There are no policies yet</translation>
    </message>
    <message>
        <source>If several policies cover an application or a service, only the most specific one applies.</source>
        <translation>If several policies cover an application or a service, only the most specific one applies.</translation>
    </message>
    <message>
        <source>Covers</source>
        <translation>Covers</translation>
    </message>
    <message>
        <source>Requires</source>
        <translation>Requires</translation>
    </message>
    <message>
        <source>A policy protects applications: each change needs a rollout, and perhaps approvals. For services, it sets a floor and a restart budget.</source>
        <translation>A policy protects applications: each change needs a rollout, and perhaps approvals. For services, it sets a floor and a restart budget.</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyForm</name>
    <message>
        <source>A number of instances, or a percentage such as 25%.</source>
        <translation>A number of instances, or a percentage such as 25%.</translation>
    </message>
    <message>
        <source>Approvals that a change needs</source>
        <translation>Approvals that a change needs</translation>
    </message>
    <message>
        <source>Who may approve</source>
        <translation>Who may approve</translation>
    </message>
    <message>
        <source>Tokens or people, such as “oncall, sso/alice”. By default, each writer of the application may approve.</source>
        <translation>Tokens or people, such as “oncall, sso/alice”. By default, each writer of the application may approve.</translation>
    </message>
    <message>
        <source>Who may write in an emergency, besides administrators</source>
        <translation>Who may write in an emergency, besides administrators</translation>
    </message>
    <message>
        <source>Shortest bake time in seconds</source>
        <translation>Shortest bake time in seconds</translation>
    </message>
    <message>
        <source>Largest first step</source>
        <translation>Largest first step</translation>
    </message>
    <message>
        <source>Limit for unavailable instances</source>
        <translation>Limit for unavailable instances</translation>
    </message>
    <message>
        <source>Limit for tolerated failures</source>
        <translation>Limit for tolerated failures</translation>
    </message>
    <message>
        <source>PromQL query of a metric</source>
        <translation>PromQL query of a metric</translation>
    </message>
    <message>
        <source>Highest good value of the metric</source>
        <translation>Highest good value of the metric</translation>
    </message>
    <message>
        <source>Name of the metric</source>
        <translation>Name of the metric</translation>
    </message>
    <message>
        <source>Applications or services</source>
        <translation>Applications or services</translation>
    </message>
    <message>
        <source>A path such as /app/shop, or a prefix such as /app/prod-* or /srv/prod-*. The policy inherits nothing from a wider one.</source>
        <translation>A path such as /app/shop, or a prefix such as /app/prod-* or /srv/prod-*. The policy inherits nothing from a wider one.</translation>
    </message>
    <message>
        <source>Floor</source>
        <translation>Floor</translation>
    </message>
    <message>
        <source>A percentage such as 50%. If fewer hosts of a service are alive, discovery keeps listing those that have expired.</source>
        <translation>A percentage such as 50%. If fewer hosts of a service are alive, discovery keeps listing those that have expired.</translation>
    </message>
    <message>
        <source>They may also start urgent rollouts, which need no approval.</source>
        <translation>They may also start urgent rollouts, which need no approval.</translation>
    </message>
    <message>
        <source>Revert a version that most instances refuse</source>
        <translation>Revert a version that most instances refuse</translation>
    </message>
    <message>
        <source>Forbid changes that no instance can try</source>
        <translation>Forbid changes that no instance can try</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>Waves</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>Sites after each wave</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</translation>
    </message>
    <message>
        <source>Apply the Production Preset</source>
        <translation>Apply the Production Preset</translation>
    </message>
    <message>
        <source>Raises weaker rules. Use it once for your applications, and in a second policy for their services.</source>
        <translation>Raises weaker rules. Use it once for your applications, and in a second policy for their services.</translation>
    </message>
    <message>
        <source>Restart budget</source>
        <translation>Restart budget</translation>
    </message>
    <message>
        <source>How many instances of a service may restart or reload for a new version at once: a number, or a percentage such as 25%. The others wait for their turn.</source>
        <translation>How many instances of a service may restart or reload for a new version at once: a number, or a percentage such as 25%. The others wait for their turn.</translation>
    </message>
    <message>
        <source>Services that count for rollouts and reverts</source>
        <translation>Services that count for rollouts and reverts</translation>
    </message>
    <message>
        <source>Paths or prefixes, such as “/srv/shop, /srv/prod-*”. Other services get a change at its promotion.</source>
        <translation>Paths or prefixes, such as “/srv/shop, /srv/prod-*”. Other services get a change at its promotion.</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyLock</name>
    <message>
        <source>Protected</source>
        <extracomment>Beside the name of an application that a policy covers.</extracomment>
        <translation>Protected</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyTexts</name>
    <message>
        <source>Each change needs a rollout.</source>
        <translation>Each change needs a rollout.</translation>
    </message>
    <message numerus="yes">
        <source>Each change needs %Ln approval(s).</source>
        <translation>
            <numerusform>Each change needs %Ln approval.</numerusform>
            <numerusform>Each change needs %Ln approvals.</numerusform>
        </translation>
    </message>
    <message>
        <source>Only %1 may approve.</source>
        <extracomment>%1: names of tokens or people.</extracomment>
        <translation>Only %1 may approve.</translation>
    </message>
    <message>
        <source>The bake time is at least %L1 s.</source>
        <translation>The bake time is at least %L1 s.</translation>
    </message>
    <message>
        <source>The first step is limited to %1.</source>
        <extracomment>Here and in the next two texts, %1 is a number of instances or a percentage.</extracomment>
        <translation>The first step is limited to %1.</translation>
    </message>
    <message>
        <source>Unavailable instances are limited to %1.</source>
        <translation>Unavailable instances are limited to %1.</translation>
    </message>
    <message>
        <source>Tolerated failures are limited to %1.</source>
        <translation>Tolerated failures are limited to %1.</translation>
    </message>
    <message>
        <source>Rollouts have the waves %1.</source>
        <extracomment>%1: labels of sites, such as &quot;eu,us&quot;.</extracomment>
        <translation>Rollouts have the waves %1.</translation>
    </message>
    <message>
        <source>The metric “%1” must not exceed %2.</source>
        <translation>The metric “%1” must not exceed %2.</translation>
    </message>
    <message>
        <source>Untested changes are forbidden.</source>
        <translation>Untested changes are forbidden.</translation>
    </message>
    <message>
        <source>A version that most instances refuse is reverted.</source>
        <translation>A version that most instances refuse is reverted.</translation>
    </message>
    <message>
        <source>The floor is %1 percent.</source>
        <extracomment>The floor is the share of a service&apos;s hosts that discovery keeps listing, even if they have expired.</extracomment>
        <translation>The floor is %1 percent.</translation>
    </message>
    <message>
        <source>Only administrators may bypass the policy.</source>
        <translation>Only administrators may bypass the policy.</translation>
    </message>
    <message>
        <source>Only administrators and %1 may bypass the policy.</source>
        <translation>Only administrators and %1 may bypass the policy.</translation>
    </message>
    <message>
        <source>The policy “%1” protects this application.</source>
        <translation>The policy “%1” protects this application.</translation>
    </message>
    <message>
        <source>%1% floor</source>
        <extracomment>Here and in the next two texts: what a policy requires, in very few words.</extracomment>
        <translation>%1% floor</translation>
    </message>
    <message numerus="yes">
        <source>%Ln approval(s)</source>
        <translation>
            <numerusform>%Ln approval</numerusform>
            <numerusform>%Ln approvals</numerusform>
        </translation>
    </message>
    <message>
        <source>Rollouts</source>
        <translation>Rollouts</translation>
    </message>
    <message>
        <source>The other policies have not been read, so it is not known whether protection is lost.</source>
        <translation>The other policies have not been read, so it is not known whether protection is lost.</translation>
    </message>
    <message>
        <source>%1 loses these rules of the policy “%2”: %3</source>
        <extracomment>%1: a path such as /app/prod-*. %3: sentences such as &quot;Each change needs 2 approvals.&quot;</extracomment>
        <translation>%1 loses these rules of the policy “%2”: %3</translation>
    </message>
    <message>
        <source>%1 may no longer change %2 in an emergency.</source>
        <extracomment>%1: names of tokens or people. %2: a path such as /app/prod-*.</extracomment>
        <translation>%1 may no longer change %2 in an emergency.</translation>
    </message>
    <message>
        <source>The restart budget is %1.</source>
        <extracomment>%1: a number of instances or a percentage.</extracomment>
        <translation>The restart budget is %1.</translation>
    </message>
    <message>
        <source>Budget %1</source>
        <extracomment>What a policy requires, in very few words. The restart budget is a number of instances or a percentage.</extracomment>
        <translation>Budget %1</translation>
    </message>
    <message>
        <source>%1% floor, budget %2</source>
        <translation>%1% floor, budget %2</translation>
    </message>
    <message>
        <source>Only the instances in %1 count for rollouts and reverts.</source>
        <extracomment>%1: paths of services, such as /srv/prod-*.</extracomment>
        <translation>Only the instances in %1 count for rollouts and reverts.</translation>
    </message>
</context>
<context>
    <name>nesoi::ProposalReview</name>
    <message>
        <source>Steps: %1 of the instances. Bake time: %2.</source>
        <extracomment>%1: such as &quot;1 → 25% → 100%&quot;; %2: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>Steps: %1 of the instances. Bake time: %2.</translation>
    </message>
    <message>
        <source>An instance has %1 to become healthy.</source>
        <extracomment>%1: a duration, such as &quot;60 s&quot;.</extracomment>
        <translation>An instance has %1 to become healthy.</translation>
    </message>
    <message>
        <source>The sites take these steps in waves: %1.</source>
        <extracomment>%1: names of sites, such as &quot;eu → us&quot;.</extracomment>
        <translation>The sites take these steps in waves: %1.</translation>
    </message>
    <message>
        <source>The waves reach %1 of the sites.</source>
        <extracomment>%1: such as &quot;1 → 10% → 100%&quot;.</extracomment>
        <translation>The waves reach %1 of the sites.</translation>
    </message>
    <message>
        <source>This metric must not exceed %L1: %2</source>
        <extracomment>%1: a number; %2: a query for Prometheus.</extracomment>
        <translation>This metric must not exceed %L1: %2</translation>
    </message>
    <message>
        <source>Instances that have refused this version try it again.</source>
        <translation>Instances that have refused this version try it again.</translation>
    </message>
    <message>
        <source>The first step changes all instances with the label %1, instead of one canary.</source>
        <translation>The first step changes all instances with the label %1, instead of one canary.</translation>
    </message>
    <message>
        <source>All instances get the change in one step, without a canary.</source>
        <translation>All instances get the change in one step, without a canary.</translation>
    </message>
    <message>
        <source>The first step changes %1 of the instances, instead of one canary.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>The first step changes %1 of the instances, instead of one canary.</translation>
    </message>
    <message>
        <source>There is no bake time, so a failure that takes a moment is not rolled back.</source>
        <translation>There is no bake time, so a failure that takes a moment is not rolled back.</translation>
    </message>
    <message>
        <source>Each step is watched for only %1.</source>
        <extracomment>%1: a duration, such as &quot;5 s&quot;.</extracomment>
        <translation>Each step is watched for only %1.</translation>
    </message>
    <message>
        <source>In each service, %1 of the instances may be unavailable at the same time.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>In each service, %1 of the instances may be unavailable at the same time.</translation>
    </message>
    <message>
        <source>After the first step, %1 of the instances may fail without a rollback.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>After the first step, %1 of the instances may fail without a rollback.</translation>
    </message>
    <message>
        <source>The rollout may leave out %1 of the sites if they cannot be reached.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>The rollout may leave out %1 of the sites if they cannot be reached.</translation>
    </message>
    <message>
        <source>If no instance can try the change, it is stored untested, like a direct write.</source>
        <translation>If no instance can try the change, it is stored untested, like a direct write.</translation>
    </message>
    <message>
        <source>Urgent rollout: it skips the approvals, the metric and the minimum bake time of the policy.</source>
        <translation>Urgent rollout: it skips the approvals, the metric and the minimum bake time of the policy.</translation>
    </message>
    <message>
        <source>You cannot approve on a read-only connection.</source>
        <translation>You cannot approve on a read-only connection.</translation>
    </message>
    <message>
        <source>Another person must approve your change.</source>
        <translation>Another person must approve your change.</translation>
    </message>
    <message>
        <source>You have approved this change.</source>
        <translation>You have approved this change.</translation>
    </message>
    <message>
        <source>Sign in to approve this change.</source>
        <translation>Sign in to approve this change.</translation>
    </message>
    <message>
        <source>You are not an approver. Ask one of these: %1</source>
        <extracomment>%1: names of tokens or persons.</extracomment>
        <translation>You are not an approver. Ask one of these: %1</translation>
    </message>
    <message>
        <source>To approve, you need write permission on the application.</source>
        <translation>To approve, you need write permission on the application.</translation>
    </message>
    <message>
        <source>These instances may pass without loading the file: %1.</source>
        <translation>These instances may pass without loading the file: %1.</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>These sites have no live instance: %1.</translation>
    </message>
    <message>
        <source>These services get the change untested: %1.</source>
        <translation>These services get the change untested: %1.</translation>
    </message>
    <message>
        <source>No instance can try these patches: %1.</source>
        <translation>No instance can try these patches: %1.</translation>
    </message>
    <message>
        <source>No instance can try the change now, so it fails if it is approved. Wait until one is back.</source>
        <translation>No instance can try the change now, so it fails if it is approved. Wait until one is back.</translation>
    </message>
    <message>
        <source>No instance could try the change when it was proposed.</source>
        <translation>No instance could try the change when it was proposed.</translation>
    </message>
    <message>
        <source>A restart of these instances interrupts their services: %1.</source>
        <translation>A restart of these instances interrupts their services: %1.</translation>
    </message>
    <message>
        <source>These instances are out of service, and get the change without trying it: %1.</source>
        <translation>These instances are out of service, and get the change without trying it: %1.</translation>
    </message>
    <message>
        <source>The change pins values that %1 has stored for these secrets: %2.</source>
        <translation>The change pins values that %1 has stored for these secrets: %2.</translation>
    </message>
</context>
<context>
    <name>nesoi::ProviderPane</name>
    <message>
        <source>Issuer</source>
        <extracomment>The URL of an OpenID provider.</extracomment>
        <translation>Issuer</translation>
    </message>
    <message>
        <source>Client ID</source>
        <translation>Client ID</translation>
    </message>
    <message>
        <source>Scopes</source>
        <translation>Scopes</translation>
    </message>
    <message>
        <source>CA file</source>
        <translation>CA file</translation>
    </message>
    <message>
        <source>only for a private CA</source>
        <translation>only for a private CA</translation>
    </message>
    <message>
        <source>Open this page in your browser, and confirm the code.</source>
        <translation>Open this page in your browser, and confirm the code.</translation>
    </message>
    <message>
        <source>Open Page</source>
        <translation>Open Page</translation>
    </message>
    <message>
        <source>only if the provider needs one</source>
        <translation>only if the provider needs one</translation>
    </message>
    <message>
        <source>Client secret</source>
        <translation>Client secret</translation>
    </message>
    <message>
        <source>Token name</source>
        <translation>Token name</translation>
    </message>
    <message>
        <source>only to choose among several tokens</source>
        <translation>only to choose among several tokens</translation>
    </message>
</context>
<context>
    <name>nesoi::RemoveNodeDialog</name>
    <message>
        <source>Remove the node %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Remove the node %1?</translation>
    </message>
    <message>
        <source>Never remove a node that is still running behind a network partition, or both sides will have a majority.</source>
        <translation>Never remove a node that is still running behind a network partition, or both sides will have a majority.</translation>
    </message>
    <message>
        <source>The node will no longer count towards the majority, unless it returns.</source>
        <translation>The node will no longer count towards the majority, unless it returns.</translation>
    </message>
    <message>
        <source>You are connected to a node that is cut off, so the nodes that seem dead may be running.</source>
        <translation>You are connected to a node that is cut off, so the nodes that seem dead may be running.</translation>
    </message>
    <message>
        <source>&amp;Remove Node</source>
        <translation>&amp;Remove Node</translation>
    </message>
    <message>
        <source>The node %1 was removed.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>The node %1 was removed.</translation>
    </message>
    <message>
        <source>You cannot remove the node, because this connection is read-only.</source>
        <translation>You cannot remove the node, because this connection is read-only.</translation>
    </message>
    <message>
        <source>Only an administrator can remove the node.</source>
        <translation>Only an administrator can remove the node.</translation>
    </message>
    <message>
        <source>To remove the node, connect to a node of release 0.2.0 or later.</source>
        <translation>To remove the node, connect to a node of release 0.2.0 or later.</translation>
    </message>
</context>
<context>
    <name>nesoi::RenameDialog</name>
    <message>
        <source>Rename %1</source>
        <extracomment>%1: name of an application, a host or a web-hook.</extracomment>
        <translation>Rename %1</translation>
    </message>
    <message>
        <source>&amp;New name</source>
        <translation>&amp;New name</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <extracomment>Button: shows what the new name changes, before anything is sent.</extracomment>
        <translation>&amp;Review…</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestDialog</name>
    <message>
        <source>Reason</source>
        <translation>Reason</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>Reason, for the history (optional)</translation>
    </message>
    <message>
        <source>The request may have succeeded. It is safe to repeat it.</source>
        <translation>The request may have succeeded. It is safe to repeat it.</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestQueue</name>
    <message>
        <source>The response of the node is incomplete.</source>
        <translation>The response of the node is incomplete.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceBrowser</name>
    <message>
        <source>Select a single one to see its content.</source>
        <translation>Select a single one to see its content.</translation>
    </message>
    <message>
        <source>Dupl&amp;icate…</source>
        <translation>Dupl&amp;icate…</translation>
    </message>
    <message>
        <source>R&amp;ename…</source>
        <translation>R&amp;ename…</translation>
    </message>
    <message>
        <source>De&amp;lete…</source>
        <translation>De&amp;lete…</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>&amp;Import…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xport…</translation>
    </message>
    <message>
        <source>&amp;Filter the List</source>
        <extracomment>Moves the focus to the field that filters the list.</extracomment>
        <translation>&amp;Filter the List</translation>
    </message>
    <message>
        <source>&amp;Switch Between List and Text</source>
        <extracomment>Moves the focus between the list and the text beside or below it.</extracomment>
        <translation>&amp;Switch Between List and Text</translation>
    </message>
    <message>
        <source>Cop&amp;y to Another Cluster…</source>
        <extracomment>Copies a resource, after the user has chosen the cluster and seen the difference.</extracomment>
        <translation>Cop&amp;y to Another Cluster…</translation>
    </message>
    <message>
        <source>Compare These Applications</source>
        <translation>Compare These Applications</translation>
    </message>
    <message>
        <source>Compare With Another Application…</source>
        <translation>Compare With Another Application…</translation>
    </message>
    <message>
        <source>An export leaves out the web-hooks for a prefix. Only a backup keeps them.</source>
        <translation>An export leaves out the web-hooks for a prefix. Only a backup keeps them.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceCommands</name>
    <message>
        <source>Application</source>
        <translation>Application</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Service</translation>
    </message>
    <message>
        <source>Host of %1</source>
        <extracomment>%1 is the name of a service.</extracomment>
        <translation>Host of %1</translation>
    </message>
    <message>
        <source>Web-hook of %1</source>
        <extracomment>%1 is the name of an application or a service.</extracomment>
        <translation>Web-hook of %1</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Node</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceEditor</name>
    <message>
        <source>The path was copied.</source>
        <translation>The path was copied.</translation>
    </message>
    <message>
        <source>The command that reads it was copied.</source>
        <translation>The command that reads it was copied.</translation>
    </message>
    <message>
        <source>The command that writes it was copied.</source>
        <translation>The command that writes it was copied.</translation>
    </message>
    <message>
        <source>JSON of %1</source>
        <translation>JSON of %1</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Retry</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 does not exist</translation>
    </message>
    <message>
        <source>It may have been deleted.</source>
        <translation>It may have been deleted.</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 could not be read</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>While a resource is being read. %1: its path.</extracomment>
        <translation>Reading %1…</translation>
    </message>
    <message>
        <source>Saving…</source>
        <extracomment>Beside the name of a resource: its changes are being sent to the node.</extracomment>
        <translation>Saving…</translation>
    </message>
    <message>
        <source>Edited</source>
        <extracomment>Beside the name of a resource: it has unsaved changes.</extracomment>
        <translation>Edited</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <extracomment>Shows the changes to a resource before they are sent.</extracomment>
        <translation>&amp;Save…</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <translation>&amp;Discard Changes</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges the user&apos;s own changes with those that another user made meanwhile.</extracomment>
        <translation>&amp;Merge…</translation>
    </message>
    <message>
        <source>Show What &amp;Changed Elsewhere</source>
        <translation>Show What &amp;Changed Elsewhere</translation>
    </message>
    <message>
        <source>Copy Pat&amp;h</source>
        <translation>Copy Pat&amp;h</translation>
    </message>
    <message>
        <source>Copy as curl (&amp;GET)</source>
        <extracomment>curl is a program; GET is an HTTP method.</extracomment>
        <translation>Copy as curl (&amp;GET)</translation>
    </message>
    <message>
        <source>Copy as curl (PUT)</source>
        <extracomment>curl is a program; PUT is an HTTP method.</extracomment>
        <translation>Copy as curl (PUT)</translation>
    </message>
    <message>
        <source>&amp;Read Again</source>
        <translation>&amp;Read Again</translation>
    </message>
    <message>
        <source>Save…</source>
        <extracomment>Button: shows the changes to a resource before they are sent.</extracomment>
        <translation>Save…</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent (%1)</source>
        <translation>Shows the difference before anything is sent (%1)</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Discard</translation>
    </message>
    <message>
        <source>Reverts to the version stored on the node. You can undo this.</source>
        <translation>Reverts to the version stored on the node. You can undo this.</translation>
    </message>
    <message>
        <source>More</source>
        <extracomment>Button: opens a menu with more actions.</extracomment>
        <translation>More</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <extracomment>Shows all versions of a resource.</extracomment>
        <translation>&amp;History</translation>
    </message>
    <message>
        <source>Schema</source>
        <extracomment>Tab: the JSON Schema of an application.</extracomment>
        <translation>Schema</translation>
    </message>
    <message>
        <source>Propose…</source>
        <extracomment>Button: shows a change, and then asks other people to approve it.</extracomment>
        <translation>Propose…</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceForm</name>
    <message>
        <source>The form cannot show this text, because it is not valid JSON. Correct the text first.</source>
        <translation>The form cannot show this text, because it is not valid JSON. Correct the text first.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceHeader</name>
    <message>
        <source>Updated %1</source>
        <extracomment>When a resource was last written. %1: such as &quot;3 minutes ago&quot;.</extracomment>
        <translation>Updated %1</translation>
    </message>
    <message>
        <source>Changed by %1</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>Changed by %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceList</name>
    <message>
        <source>%1 of %2</source>
        <comment>Counts of resources: those that match, all</comment>
        <translation>%1 of %2</translation>
    </message>
    <message>
        <source>Nothing matches “%1”</source>
        <extracomment>%1: the text in the filter field.</extracomment>
        <translation>Nothing matches “%1”</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Not connected</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Show All</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>This connection is read-only</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>No access</translation>
    </message>
    <message>
        <source>None that you have permission to read</source>
        <translation>None that you have permission to read</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceOperations</name>
    <message>
        <source>Duplicate Application</source>
        <translation>Duplicate Application</translation>
    </message>
    <message>
        <source>New Application</source>
        <translation>New Application</translation>
    </message>
    <message>
        <source>Duplicate Host</source>
        <translation>Duplicate Host</translation>
    </message>
    <message>
        <source>New Host</source>
        <translation>New Host</translation>
    </message>
    <message>
        <source>Duplicate Web-hook</source>
        <translation>Duplicate Web-hook</translation>
    </message>
    <message>
        <source>New Web-hook</source>
        <translation>New Web-hook</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>%1 was created</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 was created</translation>
    </message>
    <message>
        <source>New Service</source>
        <translation>New Service</translation>
    </message>
    <message>
        <source>Name of the &amp;service</source>
        <translation>Name of the &amp;service</translation>
    </message>
    <message>
        <source>Its first &amp;host</source>
        <extracomment>Label of a field, in a dialog that also asks for the name of the service.</extracomment>
        <translation>Its first &amp;host</translation>
    </message>
    <message>
        <source>New Token</source>
        <translation>New Token</translation>
    </message>
    <message>
        <source>Your unsent changes are deleted as well. Undo cannot restore them.</source>
        <translation>Your unsent changes are deleted as well. Undo cannot restore them.</translation>
    </message>
    <message>
        <source>New Policy</source>
        <translation>New Policy</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceWriter</name>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the token is yours, rotate it to get a secret.</source>
        <extracomment>%1: path of a token.</extracomment>
        <translation>%1 exists, perhaps because this request arrived twice. If the token is yours, rotate it to get a secret.</translation>
    </message>
    <message>
        <source>The same change is already in the history, followed by another one. Check the history before you send it again.</source>
        <translation>The same change is already in the history, followed by another one. Check the history before you send it again.</translation>
    </message>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the web-hook is yours, open it and enter its secret again.</source>
        <extracomment>%1: path of a web-hook.</extracomment>
        <translation>%1 exists, perhaps because this request arrived twice. If the web-hook is yours, open it and enter its secret again.</translation>
    </message>
</context>
<context>
    <name>nesoi::RightsNotice</name>
    <message>
        <source>Your token has permission to read only some applications.</source>
        <translation>Your token has permission to read only some applications.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read applications.</source>
        <translation>Your token does not have permission to read applications.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some services.</source>
        <translation>Your token has permission to read only some services.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read services.</source>
        <translation>Your token does not have permission to read services.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some web-hooks.</source>
        <translation>Your token has permission to read only some web-hooks.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read web-hooks.</source>
        <translation>Your token does not have permission to read web-hooks.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some resources.</source>
        <translation>Your token has permission to read only some resources.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read any resource.</source>
        <translation>Your token does not have permission to read any resource.</translation>
    </message>
    <message>
        <source>Your token has permission to read only a part of %1.</source>
        <extracomment>%1 is a path such as /srv/shop.</extracomment>
        <translation>Your token has permission to read only a part of %1.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read %1.</source>
        <translation>Your token does not have permission to read %1.</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Sign In…</translation>
    </message>
    <message>
        <source>Use Another Token…</source>
        <translation>Use Another Token…</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutFields</name>
    <message>
        <source>Steps</source>
        <translation>Steps</translation>
    </message>
    <message>
        <source>How many instances have the change after each step, as increasing counts or percentages.</source>
        <translation>How many instances have the change after each step, as increasing counts or percentages.</translation>
    </message>
    <message>
        <source>Canary label</source>
        <translation>Canary label</translation>
    </message>
    <message>
        <source>The instances with this label get the change first.</source>
        <translation>The instances with this label get the change first.</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>Waves</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>Sites after each wave</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</translation>
    </message>
    <message>
        <source>Bake time in seconds</source>
        <extracomment>How long the instances of a rollout&apos;s step must stay healthy.</extracomment>
        <translation>Bake time in seconds</translation>
    </message>
    <message>
        <source>How long the instances of a step must stay healthy.</source>
        <translation>How long the instances of a step must stay healthy.</translation>
    </message>
    <message>
        <source>Timeout in seconds</source>
        <translation>Timeout in seconds</translation>
    </message>
    <message>
        <source>How long an instance may take to become healthy with the change.</source>
        <translation>How long an instance may take to become healthy with the change.</translation>
    </message>
    <message>
        <source>any</source>
        <extracomment>In a list of labels of instances: the rollout begins with no special label.</extracomment>
        <translation>any</translation>
    </message>
    <message>
        <source>automatic</source>
        <extracomment>In the empty field for a timeout: the cluster chooses it.</extracomment>
        <translation>automatic</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>In the empty field for the waves of a rollout.</extracomment>
        <translation>none</translation>
    </message>
    <message>
        <source>The policy requires a bake time of at least %L1 s.</source>
        <translation>The policy requires a bake time of at least %L1 s.</translation>
    </message>
    <message>
        <source>Correct the field “%1”. %2</source>
        <extracomment>%1: title of a field. %2: a sentence that explains it.</extracomment>
        <translation>Correct the field “%1”. %2</translation>
    </message>
    <message>
        <source>Add Wave</source>
        <extracomment>Button: opens a list of labels. The chosen one becomes the next wave of a rollout.</extracomment>
        <translation>Add Wave</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>%1: title of a field. %2: its value.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No running instance is known in these waves: %1</source>
        <extracomment>%1: one or more labels.</extracomment>
        <translation>No running instance is known in these waves: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutMetrics</name>
    <message>
        <source>not measured yet</source>
        <translation>not measured yet</translation>
    </message>
    <message>
        <source>latest value %L1</source>
        <translation>latest value %L1</translation>
    </message>
    <message>
        <source>no value (%1)</source>
        <extracomment>Of a metric. %1: English text that says why.</extracomment>
        <translation>no value (%1)</translation>
    </message>
    <message>
        <source>worst value %L1</source>
        <translation>worst value %L1</translation>
    </message>
    <message>
        <source>lower limit %L1</source>
        <translation>lower limit %L1</translation>
    </message>
    <message>
        <source>upper limit %L1</source>
        <translation>upper limit %L1</translation>
    </message>
    <message>
        <source>below the limit</source>
        <translation>below the limit</translation>
    </message>
    <message>
        <source>above the limit</source>
        <translation>above the limit</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutPlans</name>
    <message>
        <source>Promote the rollout of %1</source>
        <translation>Promote the rollout of %1</translation>
    </message>
    <message>
        <source>Promote</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>Promote</translation>
    </message>
    <message>
        <source>All instances get the change at once. It will no longer be rolled back if one of them fails.</source>
        <translation>All instances get the change at once. It will no longer be rolled back if one of them fails.</translation>
    </message>
    <message>
        <source>Abort the rollout of %1</source>
        <translation>Abort the rollout of %1</translation>
    </message>
    <message>
        <source>Abort Rollout</source>
        <translation>Abort Rollout</translation>
    </message>
    <message>
        <source>Only the instances that are trying the change are rolled back. The application stays as it is.</source>
        <translation>Only the instances that are trying the change are rolled back. The application stays as it is.</translation>
    </message>
    <message>
        <source>Healthy instances are rolled back in batches, so that the service stays available.</source>
        <translation>Healthy instances are rolled back in batches, so that the service stays available.</translation>
    </message>
    <message>
        <source>Approve the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Approve the change of %1</translation>
    </message>
    <message>
        <source>Reject the change of %1</source>
        <translation>Reject the change of %1</translation>
    </message>
    <message>
        <source>Approve</source>
        <translation>Approve</translation>
    </message>
    <message>
        <source>Reject</source>
        <translation>Reject</translation>
    </message>
    <message>
        <source>The rollout starts as soon as the change has all its approvals.</source>
        <translation>The rollout starts as soon as the change has all its approvals.</translation>
    </message>
    <message>
        <source>The proposal ends, and its author sees your reason.</source>
        <translation>The proposal ends, and its author sees your reason.</translation>
    </message>
    <message>
        <source>Hurry the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Hurry the change of %1</translation>
    </message>
    <message>
        <source>Give It to All Now</source>
        <translation>Give It to All Now</translation>
    </message>
    <message>
        <source>All instances get the stored version at once, so the service may be interrupted. This is an emergency write.</source>
        <translation>All instances get the stored version at once, so the service may be interrupted. This is an emergency write.</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>This resource has been changed in the meantime.</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutStepBars</name>
    <message numerus="yes">
        <source>Step %L1: %Ln instance(s)</source>
        <translation>
            <numerusform>Step %L1: %Ln instance</numerusform>
            <numerusform>Step %L1: %Ln instances</numerusform>
        </translation>
    </message>
    <message>
        <source>The progress of this step is not known, because not all of its hosts were read.</source>
        <translation>The progress of this step is not known, because not all of its hosts were read.</translation>
    </message>
    <message>
        <source>Instances that are healthy with the change: %L1 of %L2.</source>
        <translation>Instances that are healthy with the change: %L1 of %L2.</translation>
    </message>
    <message>
        <source>Waiting for the leader to confirm the step.</source>
        <translation>Waiting for the leader to confirm the step.</translation>
    </message>
    <message>
        <source>Bake time left: about %1.</source>
        <extracomment>%1: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>Bake time left: about %1.</translation>
    </message>
    <message>
        <source>%1 (lost)</source>
        <extracomment>%1: name of a site, such as a data centre, that cannot be reached.</extracomment>
        <translation>%1 (lost)</translation>
    </message>
    <message>
        <source>no site</source>
        <extracomment>Caption of the step of a rollout whose instances belong to no site, such as a data centre.</extracomment>
        <translation>no site</translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln instance(s)</source>
        <extracomment>Caption of a step of a rollout. %1: names of sites.</extracomment>
        <translation>
            <numerusform>%1: %Ln instance</numerusform>
            <numerusform>%1: %Ln instances</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutView</name>
    <message>
        <source>Skipped because not alive: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Skipped because not alive: %1</translation>
    </message>
    <message>
        <source>Skipped because nesoi is too old: %1</source>
        <translation>Skipped because nesoi is too old: %1</translation>
    </message>
    <message>
        <source>Skipped because it does not reload: %1</source>
        <translation>Skipped because it does not reload: %1</translation>
    </message>
    <message>
        <source>Skipped: %1</source>
        <translation>Skipped: %1</translation>
    </message>
    <message>
        <source>%1 has failed. %2</source>
        <extracomment>%1: name of a host; %2: a sentence about it, such as &quot;Its check fails since the change.&quot;</extracomment>
        <translation>%1 has failed. %2</translation>
    </message>
    <message>
        <source>The rollout has not changed the application.</source>
        <translation>The rollout has not changed the application.</translation>
    </message>
    <message>
        <source>Rollout in step %1 of %2</source>
        <translation>Rollout in step %1 of %2</translation>
    </message>
    <message>
        <source>Being promoted</source>
        <extracomment>State of a rollout: its change is about to be stored for all instances.</extracomment>
        <translation>Being promoted</translation>
    </message>
    <message>
        <source>Promoted</source>
        <extracomment>State of a rollout: its change was stored for all instances.</extracomment>
        <translation>Promoted</translation>
    </message>
    <message>
        <source>The change was stored.</source>
        <translation>The change was stored.</translation>
    </message>
    <message>
        <source>Rolled back in step %1 of %2</source>
        <extracomment>State of a rollout: an instance has failed, so the change was withdrawn.</extracomment>
        <translation>Rolled back in step %1 of %2</translation>
    </message>
    <message>
        <source>Aborted in step %1 of %2</source>
        <translation>Aborted in step %1 of %2</translation>
    </message>
    <message>
        <source>Superseded in step %1 of %2</source>
        <translation>Superseded in step %1 of %2</translation>
    </message>
    <message>
        <source>Another change to the application has ended the rollout.</source>
        <translation>Another change to the application has ended the rollout.</translation>
    </message>
    <message>
        <source>This node is too old for rollouts and schemas</source>
        <translation>This node is too old for rollouts and schemas</translation>
    </message>
    <message>
        <source>Upgrade all nodes to use them.</source>
        <translation>Upgrade all nodes to use them.</translation>
    </message>
    <message>
        <source>The rollout cannot be read</source>
        <translation>The rollout cannot be read</translation>
    </message>
    <message>
        <source>Your token does not have permission to read it.</source>
        <translation>Your token does not have permission to read it.</translation>
    </message>
    <message>
        <source>Started by %1, %2.</source>
        <extracomment>About a rollout. %1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>Started by %1, %2.</translation>
    </message>
    <message>
        <source>Roll Out…</source>
        <extracomment>Gives the edited configuration to the instances, step by step.</extracomment>
        <translation>Roll Out…</translation>
    </message>
    <message>
        <source>Gives your edits to a few instances first, if no other rollout is running</source>
        <translation>Gives your edits to a few instances first, if no other rollout is running</translation>
    </message>
    <message>
        <source>Promote…</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>Promote…</translation>
    </message>
    <message>
        <source>Abort…</source>
        <translation>Abort…</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>Undo…</translation>
    </message>
    <message>
        <source>Edit This Change</source>
        <translation>Edit This Change</translation>
    </message>
    <message>
        <source>Some instances are trying another configuration. Saving a change ends the rollout.</source>
        <translation>Some instances are trying another configuration. Saving a change ends the rollout.</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Show</translation>
    </message>
    <message>
        <source>Save or discard your edits first.</source>
        <translation>Save or discard your edits first.</translation>
    </message>
    <message>
        <source>This rollout has ended.</source>
        <translation>This rollout has ended.</translation>
    </message>
    <message>
        <source>Skipped because out of service: %1</source>
        <translation>Skipped because out of service: %1</translation>
    </message>
    <message>
        <source>Skipped because stopped: %1</source>
        <translation>Skipped because stopped: %1</translation>
    </message>
    <message>
        <source>Not rolled back yet: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Not rolled back yet: %1</translation>
    </message>
    <message>
        <source>Failed, but tolerated: %1</source>
        <extracomment>%1: names of hosts. The rollout has continued in spite of their failure.</extracomment>
        <translation>Failed, but tolerated: %1</translation>
    </message>
    <message>
        <source>Cannot show that the file was loaded: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Cannot show that the file was loaded: %1</translation>
    </message>
    <message>
        <source>Not in batches because nesoi is too old: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Not in batches because nesoi is too old: %1</translation>
    </message>
    <message>
        <source>A node is too old for batches, so all instances of a step change at once.</source>
        <translation>A node is too old for batches, so all instances of a step change at once.</translation>
    </message>
    <message>
        <source>Skipped because its token may not read the application: %1</source>
        <translation>Skipped because its token may not read the application: %1</translation>
    </message>
    <message>
        <source>Another change has superseded the proposal</source>
        <translation>Another change has superseded the proposal</translation>
    </message>
    <message>
        <source>The rollout could not start</source>
        <translation>The rollout could not start</translation>
    </message>
    <message>
        <source>Rejected by %1</source>
        <translation>Rejected by %1</translation>
    </message>
    <message>
        <source>Stored untested, because no instance could try the change</source>
        <translation>Stored untested, because no instance could try the change</translation>
    </message>
    <message>
        <source>Waiting for the leader to start the rollout</source>
        <translation>Waiting for the leader to start the rollout</translation>
    </message>
    <message>
        <source>Waiting for approval (%L1 of %L2)</source>
        <extracomment>%1: how many approvals a change has; %2: how many it needs.</extracomment>
        <translation>Waiting for approval (%L1 of %L2)</translation>
    </message>
    <message>
        <source>Approved by %1.</source>
        <translation>Approved by %1.</translation>
    </message>
    <message>
        <source>Proposed by %1, %2.</source>
        <extracomment>%1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>Proposed by %1, %2.</translation>
    </message>
    <message>
        <source>Approve…</source>
        <translation>Approve…</translation>
    </message>
    <message>
        <source>Reject…</source>
        <translation>Reject…</translation>
    </message>
    <message>
        <source>Skipped because the site cannot be reached: %1</source>
        <translation>Skipped because the site cannot be reached: %1</translation>
    </message>
    <message>
        <source>The site %1 could not be reached in time. Check its connection, and roll out again.</source>
        <extracomment>%1: name of a site, such as a data centre.</extracomment>
        <translation>The site %1 could not be reached in time. Check its connection, and roll out again.</translation>
    </message>
    <message>
        <source>Lost sites: %1</source>
        <extracomment>%1: names of sites, such as data centres, that cannot be reached.</extracomment>
        <translation>Lost sites: %1</translation>
    </message>
    <message>
        <source>Skipped because the policy does not name its service: %1</source>
        <translation>Skipped because the policy does not name its service: %1</translation>
    </message>
    <message>
        <source>Reason for the change: %1</source>
        <translation>Reason for the change: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutWatch</name>
    <message>
        <source>Showing this rollout requires a newer release of the console.</source>
        <translation>Showing this rollout requires a newer release of the console.</translation>
    </message>
</context>
<context>
    <name>nesoi::RunningDiff</name>
    <message>
        <source>Before</source>
        <translation>Before</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Now</translation>
    </message>
    <message>
        <source>With the rollout</source>
        <translation>With the rollout</translation>
    </message>
    <message>
        <source>Works (%1)</source>
        <extracomment>Titles of two versions of a configuration. %1: the name of the version, such as 3f9c2ab.</extracomment>
        <translation>Works (%1)</translation>
    </message>
    <message>
        <source>Running (%1)</source>
        <translation>Running (%1)</translation>
    </message>
    <message>
        <source>Stored (%1)</source>
        <translation>Stored (%1)</translation>
    </message>
</context>
<context>
    <name>nesoi::SaveWatch</name>
    <message>
        <source>Your change of %1 was saved only on a node that is cut off or down</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Your change of %1 was saved only on a node that is cut off or down</translation>
    </message>
    <message>
        <source>Your change of %1 was overwritten by a write that had not seen it</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Your change of %1 was overwritten by a write that had not seen it</translation>
    </message>
    <message>
        <source>The console has kept your edit.</source>
        <translation>The console has kept your edit.</translation>
    </message>
    <message>
        <source>Apply Again…</source>
        <extracomment>Button: reviews a change again that has not reached the cluster.</extracomment>
        <translation>Apply Again…</translation>
    </message>
</context>
<context>
    <name>nesoi::SearchPage</name>
    <message>
        <source>&amp;Stop</source>
        <extracomment>Button: stops a search.</extracomment>
        <translation>&amp;Stop</translation>
    </message>
    <message>
        <source>&amp;Search</source>
        <translation>&amp;Search</translation>
    </message>
    <message>
        <source>&amp;Replace…</source>
        <translation>&amp;Replace…</translation>
    </message>
    <message>
        <source>Searched up to %1…</source>
        <extracomment>Progress of a search. %1: path of a resource.</extracomment>
        <translation>Searched up to %1…</translation>
    </message>
    <message>
        <source>There may be more results: the search stopped at %1.</source>
        <translation>There may be more results: the search stopped at %1.</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Searching…</translation>
    </message>
    <message>
        <source>The search has failed</source>
        <translation>The search has failed</translation>
    </message>
    <message>
        <source>Which resources contain a text?</source>
        <translation>Which resources contain a text?</translation>
    </message>
    <message>
        <source>Search for a host name, for example. You can replace the text everywhere, and undo the replacement.</source>
        <translation>Search for a host name, for example. You can replace the text everywhere, and undo the replacement.</translation>
    </message>
    <message>
        <source>No resource contains “%1”</source>
        <translation>No resource contains “%1”</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Search</translation>
    </message>
    <message>
        <source>Text in configurations, endpoints, web-hooks…</source>
        <translation>Text in configurations, endpoints, web-hooks…</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>Text to find</translation>
    </message>
    <message>
        <source>Where to search</source>
        <translation>Where to search</translation>
    </message>
    <message>
        <source>Everywhere</source>
        <translation>Everywhere</translation>
    </message>
    <message>
        <source>Applications</source>
        <translation>Applications</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Services</translation>
    </message>
    <message>
        <source>Web-hooks</source>
        <translation>Web-hooks</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>Tokens</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>Match &amp;case</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Replace with</translation>
    </message>
    <message>
        <source>Shows all differences before anything is sent</source>
        <translation>Shows all differences before anything is sent</translation>
    </message>
    <message>
        <source>Resources that contain the text</source>
        <translation>Resources that contain the text</translation>
    </message>
    <message>
        <source>Searc&amp;h in Contents…</source>
        <extracomment>Opens the page that searches the contents of all resources.</extracomment>
        <translation>Searc&amp;h in Contents…</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>It has been deleted.</translation>
    </message>
    <message>
        <source>It has been changed since the search. Search again.</source>
        <translation>It has been changed since the search. Search again.</translation>
    </message>
    <message>
        <source>Replace “%1” with “%2”</source>
        <extracomment>%1 and %2 are texts in resources.</extracomment>
        <translation>Replace “%1” with “%2”</translation>
    </message>
    <message>
        <source>The search is not complete. Other resources may contain the text, too.</source>
        <translation>The search is not complete. Other resources may contain the text, too.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Replace %Ln hit(s)…</source>
        <translation>
            <numerusform>&amp;Replace %Ln hit…</numerusform>
            <numerusform>&amp;Replace %Ln hits…</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 in %2.</source>
        <extracomment>%1: such as &quot;3 hits&quot;. %2: such as &quot;2 resources&quot;.</extracomment>
        <translation>%1 in %2.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln hit(s)</source>
        <translation>
            <numerusform>%Ln hit</numerusform>
            <numerusform>%Ln hits</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s)</source>
        <translation>
            <numerusform>%Ln resource</numerusform>
            <numerusform>%Ln resources</numerusform>
        </translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation>The search was stopped</translation>
    </message>
    <message>
        <source>No resource that you have permission to read contains “%1”</source>
        <translation>No resource that you have permission to read contains “%1”</translation>
    </message>
    <message>
        <source>Schemas and the secrets of web-hooks and tokens are not searched.</source>
        <translation>Schemas and the secrets of web-hooks and tokens are not searched.</translation>
    </message>
    <message>
        <source>&amp;Whole word</source>
        <translation>&amp;Whole word</translation>
    </message>
    <message>
        <source>&amp;All</source>
        <extracomment>Box above the hits of a search: all of them are to be replaced.</extracomment>
        <translation>&amp;All</translation>
    </message>
    <message>
        <source>Search &amp;More</source>
        <extracomment>Button: continues a search.</extracomment>
        <translation>Search &amp;More</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Show secrets</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretDetail</name>
    <message>
        <source>version destroyed or missing</source>
        <translation>version destroyed or missing</translation>
    </message>
    <message>
        <source>in a running rollout</source>
        <translation>in a running rollout</translation>
    </message>
    <message>
        <source>in a waiting proposal</source>
        <translation>in a waiting proposal</translation>
    </message>
    <message>
        <source>latest version</source>
        <translation>latest version</translation>
    </message>
    <message>
        <source>older version</source>
        <translation>older version</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <translation>%1 could not be read</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Value</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Close</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>&amp;Copy and Close</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versions</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Time</translation>
    </message>
    <message>
        <source>By</source>
        <translation>By</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Reason</translation>
    </message>
    <message>
        <source>Show Value</source>
        <translation>Show Value</translation>
    </message>
    <message>
        <source>Roll Out This Version…</source>
        <translation>Roll Out This Version…</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Used by</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Application</translation>
    </message>
    <message>
        <source>State</source>
        <translation>State</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>Applications that your token may not read also use this secret.</translation>
    </message>
    <message>
        <source>To use this secret, write %1 in a configuration.</source>
        <translation>To use this secret, write %1 in a configuration.</translation>
    </message>
    <message>
        <source>its programs may still use this version</source>
        <translation>its programs may still use this version</translation>
    </message>
    <message>
        <source>its instances may fall back to this version</source>
        <translation>its instances may fall back to this version</translation>
    </message>
    <message>
        <source>its instances still use this version</source>
        <translation>its instances still use this version</translation>
    </message>
    <message numerus="yes">
        <source>%Ln instance(s) still use this version</source>
        <translation>
            <numerusform>%Ln instance still uses this version</numerusform>
            <numerusform>%Ln instances still use this version</numerusform>
        </translation>
    </message>
    <message>
        <source>stored, but another version is still needed</source>
        <translation>stored, but another version is still needed</translation>
    </message>
    <message>
        <source>stored; what runs is unknown</source>
        <translation>stored; what runs is unknown</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretField</name>
    <message>
        <source>set, but hidden</source>
        <extracomment>The web-hook has a secret, but the nodes never show it.</extracomment>
        <translation>set, but hidden</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>not set</translation>
    </message>
    <message>
        <source>New Secret</source>
        <extracomment>Button: creates a new secret for a web-hook.</extracomment>
        <translation>New Secret</translation>
    </message>
    <message>
        <source>Remove</source>
        <extracomment>Button: removes the secret of a web-hook.</extracomment>
        <translation>Remove</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretsPage</name>
    <message>
        <source>Secrets</source>
        <translation>Secrets</translation>
    </message>
    <message>
        <source>The console reads a value only if you ask for it.</source>
        <translation>The console reads a value only if you ask for it.</translation>
    </message>
    <message>
        <source>The list has only the secrets on which your token has a permission.</source>
        <translation>The list has only the secrets on which your token has a permission.</translation>
    </message>
    <message>
        <source>&amp;New Secret…</source>
        <translation>&amp;New Secret…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Used by</translation>
    </message>
    <message>
        <source>There are no secrets yet</source>
        <translation>There are no secrets yet</translation>
    </message>
    <message>
        <source>A secret keeps a password encrypted, and out of configurations and their history.</source>
        <translation>A secret keeps a password encrypted, and out of configurations and their history.</translation>
    </message>
    <message>
        <source>Reload Secrets</source>
        <translation>Reload Secrets</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>Rotate…</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>New Secret</source>
        <translation>New Secret</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>Store</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>Applications that your token may not read also use this secret.</translation>
    </message>
    <message>
        <source>Another change of %1 is being rolled out, or waits for approvals.</source>
        <translation>Another change of %1 is being rolled out, or waits for approvals.</translation>
    </message>
    <message>
        <source>Your token has no write permission on %1.</source>
        <translation>Your token has no write permission on %1.</translation>
    </message>
    <message>
        <source>No application uses this secret.</source>
        <translation>No application uses this secret.</translation>
    </message>
    <message>
        <source>The value becomes a new version. Keep the old value valid until all rollouts have ended.</source>
        <translation>The value becomes a new version. Keep the old value valid until all rollouts have ended.</translation>
    </message>
    <message>
        <source>You can store a new version now, and roll it out later.</source>
        <translation>You can store a new version now, and roll it out later.</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>Rotate %1</translation>
    </message>
    <message>
        <source>Store and Roll Out…</source>
        <translation>Store and Roll Out…</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored</source>
        <translation>Version %1 of %2 was stored</translation>
    </message>
    <message>
        <source>Roll out version %1 of the secret %2</source>
        <translation>Roll out version %1 of the secret %2</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored just before yours</source>
        <extracomment>%1: a version. %2: path of a secret.</extracomment>
        <translation>Version %1 of %2 was stored just before yours</translation>
    </message>
    <message>
        <source>Your request may have arrived twice. If so, both versions have the same value, and you need only the later one.</source>
        <translation>Your request may have arrived twice. If so, both versions have the same value, and you need only the later one.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceEffects</name>
    <message>
        <source>Hosts that stay in service in %1: %2</source>
        <extracomment>%1: name of a service. %2: names of hosts.</extracomment>
        <translation>Hosts that stay in service in %1: %2</translation>
    </message>
    <message>
        <source>%1 will have no host left that clients can use.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 will have no host left that clients can use.</translation>
    </message>
    <message>
        <source>%1 may have no host left. The console does not know all of its hosts.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 may have no host left. The console does not know all of its hosts.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceHeader</name>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln host</numerusform>
            <numerusform>%Ln hosts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) alive</source>
        <extracomment>About a service. %1: how many of its hosts are alive; %n: how many hosts it has.</extracomment>
        <translation>
            <numerusform>%1 of %Ln host alive</numerusform>
            <numerusform>%1 of %Ln hosts alive</numerusform>
        </translation>
    </message>
    <message>
        <source>no master</source>
        <extracomment>About a service: none of its hosts claims to be the master.</extracomment>
        <translation>no master</translation>
    </message>
    <message>
        <source>master: %1</source>
        <extracomment>About a service. %1: the host that clients trust as the master.</extracomment>
        <translation>master: %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired</source>
        <extracomment>Number of a service&apos;s hosts that were not refreshed within their lifetime (TTL).</extracomment>
        <translation>
            <numerusform>%Ln expired</numerusform>
            <numerusform>%Ln expired</numerusform>
        </translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>Expired hosts</translation>
    </message>
    <message>
        <source>They missed their heartbeats. Clients find only those that a floor holds.</source>
        <translation>They missed their heartbeats. Clients find only those that a floor holds.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceList</name>
    <message>
        <source>Services</source>
        <translation>Services</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filter by name</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>New Service…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln service</numerusform>
            <numerusform>%Ln services</numerusform>
        </translation>
    </message>
    <message>
        <source>No services yet</source>
        <translation>No services yet</translation>
    </message>
    <message>
        <source>A service appears as soon as a host registers for it, or you create its first host.</source>
        <translation>A service appears as soon as a host registers for it, or you create its first host.</translation>
    </message>
    <message>
        <source>The filter searches only service names. A name must contain all the words.</source>
        <translation>The filter searches only service names. A name must contain all the words.</translation>
    </message>
    <message>
        <source>Reading services…</source>
        <translation>Reading services…</translation>
    </message>
    <message>
        <source>Services appear as soon as a node can be reached.</source>
        <translation>Services appear as soon as a node can be reached.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceModel</name>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the name of a service.</extracomment>
        <translation>Service</translation>
    </message>
    <message>
        <source>Hosts</source>
        <extracomment>Title of a column: how many hosts a service has.</extracomment>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>Alive</source>
        <extracomment>Title of a column: how many of a service&apos;s hosts are alive.</extracomment>
        <translation>Alive</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: the host that is the master of a service.</extracomment>
        <translation>Master</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when a host of the service was last changed.</extracomment>
        <translation>Updated</translation>
    </message>
    <message numerus="yes">
        <source>%Ln out of service</source>
        <comment>hosts</comment>
        <translation>
            <numerusform>%Ln out of service</numerusform>
            <numerusform>%Ln out of service</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceProblems</name>
    <message>
        <source>Show the Change</source>
        <translation>Show the Change</translation>
    </message>
    <message>
        <source>Unhealthy instance</source>
        <extracomment>Titles of columns: an instance, since when its health check has been failing, and why.</extracomment>
        <translation>Unhealthy instance</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Since</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Cause</translation>
    </message>
    <message>
        <source>Unhealthy instances</source>
        <translation>Unhealthy instances</translation>
    </message>
</context>
<context>
    <name>nesoi::ServicesPage</name>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>&amp;New Host…</source>
        <translation>&amp;New Host…</translation>
    </message>
    <message>
        <source>Show the Service&apos;s &amp;Web-hooks</source>
        <extracomment>The web-hooks that watch a host&apos;s service.</extracomment>
        <translation>Show the Service&apos;s &amp;Web-hooks</translation>
    </message>
    <message>
        <source>No host selected</source>
        <translation>No host selected</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>Choose one in the list to see and edit it.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) selected</source>
        <translation>
            <numerusform>%Ln host selected</numerusform>
            <numerusform>%Ln hosts selected</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) selected</source>
        <translation>
            <numerusform>%Ln service selected</numerusform>
            <numerusform>%Ln services selected</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a single one to see its hosts.</source>
        <translation>Select a single one to see its hosts.</translation>
    </message>
    <message>
        <source>No service selected</source>
        <translation>No service selected</translation>
    </message>
    <message>
        <source>Choose one in the list to see its hosts.</source>
        <translation>Choose one in the list to see its hosts.</translation>
    </message>
    <message>
        <source>New &amp;Service…</source>
        <translation>New &amp;Service…</translation>
    </message>
    <message>
        <source>Export Ser&amp;vices…</source>
        <translation>Export Ser&amp;vices…</translation>
    </message>
    <message>
        <source>Delete Servi&amp;ce…</source>
        <translation>Delete Servi&amp;ce…</translation>
    </message>
    <message>
        <source>Open in &amp;Browser</source>
        <extracomment>Opens the web address of a host.</extracomment>
        <translation>Open in &amp;Browser</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Services</translation>
    </message>
    <message>
        <source>E&amp;xpired Hosts (%1)</source>
        <extracomment>Shows the expired hosts of all services. %1: their number.</extracomment>
        <translation>E&amp;xpired Hosts (%1)</translation>
    </message>
    <message>
        <source>Delete All E&amp;xpired Hosts…</source>
        <translation>Delete All E&amp;xpired Hosts…</translation>
    </message>
    <message>
        <source>Take Out of Service…</source>
        <extracomment>Hides the selected hosts from clients, for example to repair them.</extracomment>
        <translation>Take Out of Service…</translation>
    </message>
    <message>
        <source>Put Back in Service…</source>
        <translation>Put Back in Service…</translation>
    </message>
    <message>
        <source>Show Form</source>
        <translation>Show Form</translation>
    </message>
    <message>
        <source>Hide Form</source>
        <translation>Hide Form</translation>
    </message>
    <message>
        <source>An instance of “nesoi run” has registered this host, and reverts your edits.</source>
        <translation>An instance of “nesoi run” has registered this host, and reverts your edits.</translation>
    </message>
</context>
<context>
    <name>nesoi::ShortcutsDialog</name>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Keyboard shortcuts</translation>
    </message>
    <message>
        <source>Close</source>
        <extracomment>Button: closes a window that only shows information.</extracomment>
        <translation>Close</translation>
    </message>
</context>
<context>
    <name>nesoi::Sidebar</name>
    <message>
        <source>Pages</source>
        <translation>Pages</translation>
    </message>
    <message>
        <source>Find…  %1</source>
        <extracomment>Button that opens the command palette; %1 is a shortcut such as Ctrl+K.</extracomment>
        <translation>Find…  %1</translation>
    </message>
    <message>
        <source>Find anything by a few letters of its name</source>
        <extracomment>Tool tip of the button that opens the command palette.</extracomment>
        <translation>Find anything by a few letters of its name</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Find</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <extracomment>Tool tip: %1 is a page&apos;s name, %2 a shortcut.</extracomment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Token: %1</source>
        <extracomment>%1 is the name of the token that the console uses.</extracomment>
        <translation>Token: %1</translation>
    </message>
    <message>
        <source>Token not checked</source>
        <translation>Token not checked</translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation>Not signed in</translation>
    </message>
    <message>
        <source>Anonymous</source>
        <extracomment>The console uses no token.</extracomment>
        <translation>Anonymous</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything.</source>
        <translation>Anyone who can reach a node can read and change everything.</translation>
    </message>
    <message>
        <source>No token needed</source>
        <extracomment>The cluster needs no tokens.</extracomment>
        <translation>No token needed</translation>
    </message>
    <message>
        <source>When you sign in, you can also choose: %1</source>
        <extracomment>%1 is a list of names.</extracomment>
        <translation>When you sign in, you can also choose: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::SidebarButton</name>
    <message>
        <source>%1, %2, needs attention</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1, %2, needs attention</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln change(s) waiting for approval</source>
        <extracomment>%1 is the name of a page.</extracomment>
        <translation>
            <numerusform>%1, %Ln change waiting for approval</numerusform>
            <numerusform>%1, %Ln changes waiting for approval</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2, critical</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1, %2, critical</translation>
    </message>
</context>
<context>
    <name>nesoi::SignInDialog</name>
    <message>
        <source>&amp;Remember the token on this computer</source>
        <translation>&amp;Remember the token on this computer</translation>
    </message>
    <message>
        <source>Sign In to %1</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>Sign In to %1</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more. Enter another one.</source>
        <translation>The cluster doesn’t accept your token any more. Enter another one.</translation>
    </message>
    <message>
        <source>Enter a token. The cluster’s administrator can create one for you.</source>
        <translation>Enter a token. The cluster’s administrator can create one for you.</translation>
    </message>
    <message>
        <source>On a node, this command prints the administrator’s token:
nesoid --cluster-key-file FILE --admin-token</source>
        <extracomment>The command stays as it is.</extracomment>
        <translation>On a node, this command prints the administrator’s token:
nesoid --cluster-key-file FILE --admin-token</translation>
    </message>
    <message>
        <source>The token is stored in your keyring or, if there is none, as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>The token is stored in your keyring or, if there is none, as plain text in %1.</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>A token has no spaces or special characters. Copy only the token itself.</source>
        <translation>A token has no spaces or special characters. Copy only the token itself.</translation>
    </message>
    <message>
        <source>Checking…</source>
        <extracomment>Button, while the console tries a token.</extracomment>
        <translation>Checking…</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept this token. It may be mistyped, expired, or meant for another cluster.</source>
        <translation>The cluster doesn’t accept this token. It may be mistyped, expired, or meant for another cluster.</translation>
    </message>
    <message>
        <source>Sign In</source>
        <translation>Sign In</translation>
    </message>
    <message>
        <source>OpenID Provider</source>
        <translation>OpenID Provider</translation>
    </message>
    <message>
        <source>Your sign-in has ended.</source>
        <translation>Your sign-in has ended.</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your account. Ask an administrator for a token that trusts the issuer %1 with the audience %2.</source>
        <translation>The cluster doesn’t accept your account. Ask an administrator for a token that trusts the issuer %1 with the audience %2.</translation>
    </message>
    <message>
        <source>Your token has expired. Enter another one.</source>
        <translation>Your token has expired. Enter another one.</translation>
    </message>
    <message>
        <source>&amp;Import a Context File…</source>
        <translation>&amp;Import a Context File…</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusList</name>
    <message>
        <source>Critical</source>
        <translation>Critical</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warning</translation>
    </message>
    <message>
        <source>Information</source>
        <translation>Information</translation>
    </message>
    <message>
        <source>The Delete key acknowledges this warning, which ends it for all users.</source>
        <translation>The Delete key acknowledges this warning, which ends it for all users.</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <extracomment>Button: ends a warning that the user has dealt with.</extracomment>
        <translation>Acknowledge</translation>
    </message>
    <message>
        <source>%1 or earlier</source>
        <extracomment>When a problem began. %1: a date and a time, or a text such as &quot;2 min ago&quot;.</extracomment>
        <translation>%1 or earlier</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusTexts</name>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>No host is usable (expired: %1, out of service: %2).</source>
        <translation>No host is usable (expired: %1, out of service: %2).</translation>
    </message>
    <message>
        <source>Start an instance, or put a host back into service.</source>
        <translation>Start an instance, or put a host back into service.</translation>
    </message>
    <message>
        <source>down</source>
        <extracomment>State of a service that has no usable host.</extracomment>
        <translation>down</translation>
    </message>
    <message>
        <source>The last instance of the service is gone.</source>
        <translation>The last instance of the service is gone.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) expired.</source>
        <translation>
            <numerusform>%1 of %Ln host expired.</numerusform>
            <numerusform>%1 of %Ln hosts expired.</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart their programs, or delete the hosts that are gone for good.</source>
        <translation>Restart their programs, or delete the hosts that are gone for good.</translation>
    </message>
    <message>
        <source>See its deliveries for the cause, and check the receiver.</source>
        <translation>See its deliveries for the cause, and check the receiver.</translation>
    </message>
    <message>
        <source>The token expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>The token expired on %1.</translation>
    </message>
    <message>
        <source>The token expires on %1.</source>
        <translation>The token expires on %1.</translation>
    </message>
    <message>
        <source>Extend or replace the token, or delete it if it is no longer used.</source>
        <translation>Extend or replace the token, or delete it if it is no longer used.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln instance(s) refused the current version.</source>
        <translation>
            <numerusform>%1 of %Ln instance refused the current version.</numerusform>
            <numerusform>%1 of %Ln instances refused the current version.</numerusform>
        </translation>
    </message>
    <message>
        <source>Correct the configuration, or undo the change.</source>
        <translation>Correct the configuration, or undo the change.</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>refused</translation>
    </message>
    <message numerus="yes">
        <source>An outdated version runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>An outdated version runs on %1 of %Ln instance.</numerusform>
            <numerusform>An outdated version runs on %1 of %Ln instances.</numerusform>
        </translation>
    </message>
    <message>
        <source>See the logs of these instances.</source>
        <translation>See the logs of these instances.</translation>
    </message>
    <message>
        <source>old version</source>
        <translation>old version</translation>
    </message>
    <message>
        <source>A rollout is in step %1 of %2.</source>
        <translation>A rollout is in step %1 of %2.</translation>
    </message>
    <message>
        <source>Follow its progress, or abort it.</source>
        <translation>Follow its progress, or abort it.</translation>
    </message>
    <message>
        <source>rolling out</source>
        <translation>rolling out</translation>
    </message>
    <message>
        <source>A rollout is waiting for approval (%1 of %2).</source>
        <translation>A rollout is waiting for approval (%1 of %2).</translation>
    </message>
    <message>
        <source>needs approval</source>
        <translation>needs approval</translation>
    </message>
    <message>
        <source>A rollout is waiting to start.</source>
        <translation>A rollout is waiting to start.</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>waiting</translation>
    </message>
    <message>
        <source>The rollout was rolled back.</source>
        <translation>The rollout was rolled back.</translation>
    </message>
    <message>
        <source>Fix the cause, and roll the change out again.</source>
        <translation>Fix the cause, and roll the change out again.</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>rolled back</translation>
    </message>
    <message>
        <source>Review the change in the history.</source>
        <translation>Review the change in the history.</translation>
    </message>
    <message>
        <source>emergency</source>
        <translation>emergency</translation>
    </message>
    <message>
        <source>Check that the nodes are running and can reach each other.</source>
        <translation>Check that the nodes are running and can reach each other.</translation>
    </message>
    <message>
        <source>Check the free disk space and the node&apos;s log.</source>
        <translation>Check the free disk space and the node&apos;s log.</translation>
    </message>
    <message>
        <source>The node is dead.</source>
        <translation>The node is dead.</translation>
    </message>
    <message>
        <source>Start it again, or remove it from the cluster.</source>
        <translation>Start it again, or remove it from the cluster.</translation>
    </message>
    <message>
        <source>The node has been silent for longer than usual.</source>
        <translation>The node has been silent for longer than usual.</translation>
    </message>
    <message>
        <source>The node is cut off from the majority.</source>
        <translation>The node is cut off from the majority.</translation>
    </message>
    <message>
        <source>The node may lack recent changes.</source>
        <translation>The node may lack recent changes.</translation>
    </message>
    <message>
        <source>There is no leader, so web-hooks and rollouts are paused.</source>
        <translation>There is no leader, so web-hooks and rollouts are paused.</translation>
    </message>
    <message>
        <source>The node cannot write to its disk.</source>
        <translation>The node cannot write to its disk.</translation>
    </message>
    <message>
        <source>The node&apos;s data file is damaged.</source>
        <translation>The node&apos;s data file is damaged.</translation>
    </message>
    <message>
        <source>Read the node&apos;s log before you stop it.</source>
        <translation>Read the node&apos;s log before you stop it.</translation>
    </message>
    <message>
        <source>The node&apos;s disk is nearly full.</source>
        <translation>The node&apos;s disk is nearly full.</translation>
    </message>
    <message>
        <source>The last backup has failed or is too old.</source>
        <translation>The last backup has failed or is too old.</translation>
    </message>
    <message>
        <source>The node uses more than 60 % of its memory.</source>
        <translation>The node uses more than 60 % of its memory.</translation>
    </message>
    <message>
        <source>The data uses more than 80 % of --max-storage.</source>
        <translation>The data uses more than 80 % of --max-storage.</translation>
    </message>
    <message>
        <source>Delete data, or raise the limit.</source>
        <translation>Delete data, or raise the limit.</translation>
    </message>
    <message>
        <source>The node&apos;s clock is wrong.</source>
        <translation>The node&apos;s clock is wrong.</translation>
    </message>
    <message>
        <source>Synchronize the clocks with NTP.</source>
        <translation>Synchronize the clocks with NTP.</translation>
    </message>
    <message>
        <source>The node lacks a key that secrets are encrypted with.</source>
        <translation>The node lacks a key that secrets are encrypted with.</translation>
    </message>
    <message>
        <source>Give all nodes the same keys.</source>
        <translation>Give all nodes the same keys.</translation>
    </message>
    <message>
        <source>The certificate expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>The certificate expired on %1.</translation>
    </message>
    <message>
        <source>The certificate expires on %1.</source>
        <translation>The certificate expires on %1.</translation>
    </message>
    <message>
        <source>Renew the certificate.</source>
        <translation>Renew the certificate.</translation>
    </message>
    <message>
        <source>The nodes run different releases: %1.</source>
        <translation>The nodes run different releases: %1.</translation>
    </message>
    <message>
        <source>Finish the upgrade.</source>
        <translation>Finish the upgrade.</translation>
    </message>
    <message>
        <source>This voter is absent.</source>
        <translation>This voter is absent.</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over with nesoi voters set.</source>
        <translation>Start it, or hand its vote over with nesoi voters set.</translation>
    </message>
    <message>
        <source>There are too few voters, or their change is stuck.</source>
        <translation>There are too few voters, or their change is stuck.</translation>
    </message>
    <message>
        <source>Start the missing nodes, and run nesoi voters set.</source>
        <translation>Start the missing nodes, and run nesoi voters set.</translation>
    </message>
    <message>
        <source>The cluster is open: anyone who can reach a node can read and change everything.</source>
        <translation>The cluster is open: anyone who can reach a node can read and change everything.</translation>
    </message>
    <message>
        <source>Give the nodes a cluster key.</source>
        <translation>Give the nodes a cluster key.</translation>
    </message>
    <message>
        <source>All is well.</source>
        <translation>All is well.</translation>
    </message>
    <message>
        <source>Waiting for the current status…</source>
        <translation>Waiting for the current status…</translation>
    </message>
    <message>
        <source>The status could not be read. %1</source>
        <translation>The status could not be read. %1</translation>
    </message>
    <message>
        <source>This node is too old to report problems. Upgrade it to release 0.3.0 or later.</source>
        <translation>This node is too old to report problems. Upgrade it to release 0.3.0 or later.</translation>
    </message>
    <message>
        <source>The status is incomplete. %1</source>
        <translation>The status is incomplete. %1</translation>
    </message>
    <message>
        <source>Your token does not have permission to read everything.</source>
        <translation>Your token does not have permission to read everything.</translation>
    </message>
    <message>
        <source>Only the most severe entries are shown.</source>
        <translation>Only the most severe entries are shown.</translation>
    </message>
    <message>
        <source>Without a leader, the state of web-hooks is unknown.</source>
        <translation>Without a leader, the state of web-hooks is unknown.</translation>
    </message>
    <message>
        <source>A node has not reported its state.</source>
        <translation>A node has not reported its state.</translation>
    </message>
    <message>
        <source>The node has left the cluster.</source>
        <translation>The node has left the cluster.</translation>
    </message>
    <message>
        <source>Start it again if it is still needed.</source>
        <translation>Start it again if it is still needed.</translation>
    </message>
    <message>
        <source>%1 of %2 healthy</source>
        <extracomment>%1 and %2: numbers of instances of a service.</extracomment>
        <translation>%1 of %2 healthy</translation>
    </message>
    <message>
        <source>Review that change, and undo it if it is the cause.</source>
        <translation>Review that change, and undo it if it is the cause.</translation>
    </message>
    <message>
        <source>If this is not intended, see the logs of its instances and the recent changes.</source>
        <translation>If this is not intended, see the logs of its instances and the recent changes.</translation>
    </message>
    <message>
        <source>gone</source>
        <extracomment>State of a service whose last host was deleted.</extracomment>
        <translation>gone</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) out of service.</source>
        <translation>
            <numerusform>%1 of %Ln host out of service.</numerusform>
            <numerusform>%1 of %Ln hosts out of service.</numerusform>
        </translation>
    </message>
    <message>
        <source>Put them back in service when they are ready.</source>
        <translation>Put them back in service when they are ready.</translation>
    </message>
    <message>
        <source>The service is below its floor, so clients also get expired hosts (alive: %1, held: %2).</source>
        <extracomment>The floor is the smallest share of a service&apos;s hosts that must be alive.</extracomment>
        <translation>The service is below its floor, so clients also get expired hosts (alive: %1, held: %2).</translation>
    </message>
    <message>
        <source>below its floor</source>
        <translation>below its floor</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) expired because of refused tokens, such as “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>
            <numerusform>%Ln host expired because its token “%1” is refused.</numerusform>
            <numerusform>%Ln hosts expired because of refused tokens, such as “%1”.</numerusform>
        </translation>
    </message>
    <message>
        <source>Extend or correct these tokens, or give the instances new ones.</source>
        <translation>Extend or correct these tokens, or give the instances new ones.</translation>
    </message>
    <message>
        <source>The policy was deleted, so its rules no longer apply.</source>
        <translation>The policy was deleted, so its rules no longer apply.</translation>
    </message>
    <message>
        <source>If this is not intended, undo the deletion.</source>
        <translation>If this is not intended, undo the deletion.</translation>
    </message>
    <message>
        <source>Its version of the secret “%1” was destroyed, so no new instance can start.</source>
        <translation>Its version of the secret “%1” was destroyed, so no new instance can start.</translation>
    </message>
    <message>
        <source>Roll out another version of the secret.</source>
        <translation>Roll out another version of the secret.</translation>
    </message>
    <message numerus="yes">
        <source>A version that the restored backup lacks runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>A version that the restored backup lacks runs on %1 of %Ln instance.</numerusform>
            <numerusform>A version that the restored backup lacks runs on %1 of %Ln instances.</numerusform>
        </translation>
    </message>
    <message>
        <source>Roll that configuration out again, because new instances cannot get it.</source>
        <translation>Roll that configuration out again, because new instances cannot get it.</translation>
    </message>
    <message numerus="yes">
        <source>The application was deleted, but is still used by %Ln instance(s).</source>
        <translation>
            <numerusform>The application was deleted, but is still used by %Ln instance.</numerusform>
            <numerusform>The application was deleted, but is still used by %Ln instances.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Patches are ignored by %Ln instance(s) with an older nesoi.</source>
        <translation>
            <numerusform>Patches are ignored by %Ln instance with an older nesoi.</numerusform>
            <numerusform>Patches are ignored by %Ln instances with an older nesoi.</numerusform>
        </translation>
    </message>
    <message>
        <source>Upgrade nesoi on these hosts.</source>
        <translation>Upgrade nesoi on these hosts.</translation>
    </message>
    <message>
        <source>The last change was reverted, because most instances had refused it.</source>
        <translation>The last change was reverted, because most instances had refused it.</translation>
    </message>
    <message>
        <source>reverted</source>
        <translation>reverted</translation>
    </message>
    <message>
        <source>The refused version cannot be reverted automatically.</source>
        <translation>The refused version cannot be reverted automatically.</translation>
    </message>
    <message>
        <source>untested</source>
        <translation>untested</translation>
    </message>
    <message>
        <source>A proposed change could not start. %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>A proposed change could not start. %1</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>not started</translation>
    </message>
    <message>
        <source>Your proposal was rejected.</source>
        <translation>Your proposal was rejected.</translation>
    </message>
    <message>
        <source>Edit the change, and propose it again.</source>
        <translation>Edit the change, and propose it again.</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>rejected</translation>
    </message>
    <message>
        <source>An emergency write or an urgent rollout bypassed the policy.</source>
        <translation>An emergency write or an urgent rollout bypassed the policy.</translation>
    </message>
    <message>
        <source>A rollout is running, or a proposal is waiting.</source>
        <translation>A rollout is running, or a proposal is waiting.</translation>
    </message>
    <message>
        <source>The previous version violates the schema.</source>
        <translation>The previous version violates the schema.</translation>
    </message>
    <message>
        <source>The previous version needs a secret that was destroyed.</source>
        <translation>The previous version needs a secret that was destroyed.</translation>
    </message>
    <message>
        <source>The history does not have the previous version.</source>
        <translation>The history does not have the previous version.</translation>
    </message>
    <message>
        <source>Most instances do not run the previous version.</source>
        <translation>Most instances do not run the previous version.</translation>
    </message>
    <message>
        <source>The refused version is a revert itself.</source>
        <translation>The refused version is a revert itself.</translation>
    </message>
    <message>
        <source>Another application was refused with it, and cannot be reverted.</source>
        <translation>Another application was refused with it, and cannot be reverted.</translation>
    </message>
    <message>
        <source>The node has no keys of a trusted issuer, so sign-ins with its JWTs fail.</source>
        <translation>The node has no keys of a trusted issuer, so sign-ins with its JWTs fail.</translation>
    </message>
    <message>
        <source>See the node&apos;s log for the issuer and the cause.</source>
        <translation>See the node&apos;s log for the issuer and the cause.</translation>
    </message>
    <message>
        <source>A person other than its author must review and approve it.</source>
        <translation>A person other than its author must review and approve it.</translation>
    </message>
    <message>
        <source>Host names that several instances use: %1.</source>
        <translation>Host names that several instances use: %1.</translation>
    </message>
    <message>
        <source>Give each instance its own name.</source>
        <translation>Give each instance its own name.</translation>
    </message>
    <message>
        <source>Instances whose reload keeps failing: %1.</source>
        <translation>Instances whose reload keeps failing: %1.</translation>
    </message>
    <message>
        <source>Instances that cannot render a template: %1.</source>
        <translation>Instances that cannot render a template: %1.</translation>
    </message>
    <message>
        <source>Instances whose file was edited or deleted outside of Nesoi: %1.</source>
        <translation>Instances whose file was edited or deleted outside of Nesoi: %1.</translation>
    </message>
    <message>
        <source>Instances whose health keeps changing: %1.</source>
        <translation>Instances whose health keeps changing: %1.</translation>
    </message>
    <message>
        <source>Instances that are waiting for their configuration: %1.</source>
        <translation>Instances that are waiting for their configuration: %1.</translation>
    </message>
    <message>
        <source>The current version failed on the first instances, so it is held back from the others.</source>
        <translation>The current version failed on the first instances, so it is held back from the others.</translation>
    </message>
    <message>
        <source>Hosts are missing since the restore (returned: %1, in the backup: %2).</source>
        <translation>Hosts are missing since the restore (returned: %1, in the backup: %2).</translation>
    </message>
    <message>
        <source>If the tokens of the instances are newer than the backup, issue them again.</source>
        <translation>If the tokens of the instances are newer than the backup, issue them again.</translation>
    </message>
    <message>
        <source>The service has lost its master %1.</source>
        <extracomment>%1: path of a host.</extracomment>
        <translation>The service has lost its master %1.</translation>
    </message>
    <message>
        <source>Bring that host back, or make another one the master.</source>
        <translation>Bring that host back, or make another one the master.</translation>
    </message>
    <message>
        <source>The node&apos;s disk is slow.</source>
        <translation>The node&apos;s disk is slow.</translation>
    </message>
    <message>
        <source>Check the disk and what else uses it.</source>
        <translation>Check the disk and what else uses it.</translation>
    </message>
    <message>
        <source>A change was stored untested for some or all instances.</source>
        <translation>A change was stored untested for some or all instances.</translation>
    </message>
    <message>
        <source>The cluster was restored from a backup, so revoked tokens and destroyed secrets may be back.</source>
        <translation>The cluster was restored from a backup, so revoked tokens and destroyed secrets may be back.</translation>
    </message>
    <message>
        <source>Revoke, rotate or destroy them again. Then acknowledge this warning.</source>
        <translation>Revoke, rotate or destroy them again. Then acknowledge this warning.</translation>
    </message>
    <message>
        <source>Undo the deletion of %1, or stop these instances.</source>
        <translation>Undo the deletion of %1, or stop these instances.</translation>
    </message>
    <message>
        <source>Create %1, or correct --app of these instances.</source>
        <translation>Create %1, or correct --app of these instances.</translation>
    </message>
    <message>
        <source>See the logs of these instances to find out why they wait for %1.</source>
        <translation>See the logs of these instances to find out why they wait for %1.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln delivery attempt(s) to a web-hook failed.</source>
        <translation>
            <numerusform>%Ln delivery attempt to a web-hook failed.</numerusform>
            <numerusform>%Ln delivery attempts to a web-hook failed.</numerusform>
        </translation>
    </message>
    <message>
        <source>The health of its instances is unknown, because this node is too old.</source>
        <translation>The health of its instances is unknown, because this node is too old.</translation>
    </message>
    <message>
        <source>The version had been healthy, so it gets a second trial.</source>
        <translation>The version had been healthy, so it gets a second trial.</translation>
    </message>
    <message>
        <source>No instance is in service.</source>
        <translation>No instance is in service.</translation>
    </message>
    <message>
        <source>Check the disks and the permissions on these hosts.</source>
        <translation>Check the disks and the permissions on these hosts.</translation>
    </message>
    <message>
        <source>Check that the tokens of these instances may read the application and its secrets.</source>
        <translation>Check that the tokens of these instances may read the application and its secrets.</translation>
    </message>
    <message>
        <source>Instances have refused a recent version, and no later one has passed yet.</source>
        <translation>Instances have refused a recent version, and no later one has passed yet.</translation>
    </message>
    <message>
        <source>None of them is in a service that counts under the policy.</source>
        <translation>None of them is in a service that counts under the policy.</translation>
    </message>
    <message>
        <source>The application does not exist, but instances use it.</source>
        <translation>The application does not exist, but instances use it.</translation>
    </message>
    <message>
        <source>Restore a backup, or create the application again.</source>
        <translation>Restore a backup, or create the application again.</translation>
    </message>
    <message>
        <source>The instances change in turns. If this lasts, see their logs.</source>
        <translation>The instances change in turns. If this lasts, see their logs.</translation>
    </message>
    <message>
        <source>Check the disk and the permissions on that host, and roll the change out again.</source>
        <translation>Check the disk and the permissions on that host, and roll the change out again.</translation>
    </message>
    <message>
        <source>The next reload or restart discards the edit, so store it in Nesoi first. If the program rewrites its own file, use --keep-edits, or remove that file from the application if that is a folder. An edited file that has left a folder stays until you delete it.</source>
        <translation>The next reload or restart discards the edit, so store it in Nesoi first. If the program rewrites its own file, use --keep-edits, or remove that file from the application if that is a folder. An edited file that has left a folder stays until you delete it.</translation>
    </message>
    <message>
        <source>If the program is only slow to start, give the rollout a longer timeout (--timeout), or use nesoi run --start-timeout.</source>
        <extracomment>After a rollback. The words with dashes are options, and &quot;nesoi run&quot; is a command.</extracomment>
        <translation>If the program is only slow to start, give the rollout a longer timeout (--timeout), or use nesoi run --start-timeout.</translation>
    </message>
    <message>
        <source>Instances that cannot write the file with the current version: %1.</source>
        <extracomment>%1: a number.</extracomment>
        <translation>Instances that cannot write the file with the current version: %1.</translation>
    </message>
    <message>
        <source>No instance serves, because all are restarting or starting.</source>
        <translation>No instance serves, because all are restarting or starting.</translation>
    </message>
    <message>
        <source>If this lasts, see the logs of the instances.</source>
        <translation>If this lasts, see the logs of the instances.</translation>
    </message>
    <message>
        <source>Check the services that the instances depend on, and see their logs. Nesoi tries that change by itself, and keeps it if it helps.</source>
        <translation>Check the services that the instances depend on, and see their logs. Nesoi tries that change by itself, and keeps it if it helps.</translation>
    </message>
    <message>
        <source>Nesoi withholds a change of %1 from failing instances.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi withholds a change of %1 from failing instances.</translation>
    </message>
    <message>
        <source>Nesoi tries a change of %1, because the earlier version does not work.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi tries a change of %1, because the earlier version does not work.</translation>
    </message>
    <message>
        <source>Nesoi has returned instances to the earlier version of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi has returned instances to the earlier version of %1.</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for new hosts in a template.</source>
        <translation>Nesoi has restarted or reloaded instances for new hosts in a template.</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for a change of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi has restarted or reloaded instances for a change of %1.</translation>
    </message>
    <message>
        <source>A change was overwritten by a write that had not seen it.</source>
        <translation>A change was overwritten by a write that had not seen it.</translation>
    </message>
    <message>
        <source>Open it in the history, and make it again. If it is not needed, acknowledge this entry.</source>
        <translation>Open it in the history, and make it again. If it is not needed, acknowledge this entry.</translation>
    </message>
    <message>
        <source>Nodes are running, but cannot reach each other directly: %1.</source>
        <extracomment>%1: pairs of addresses.</extracomment>
        <translation>Nodes are running, but cannot reach each other directly: %1.</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between them. Allow UDP and TCP in both directions.</source>
        <translation>Check the network and the firewalls between them. Allow UDP and TCP in both directions.</translation>
    </message>
    <message>
        <source>Stored timestamps lie in the future, up to %1. Until then, further changes of these resources get wrong times, too.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Stored timestamps lie in the future, up to %1. Until then, further changes of these resources get wrong times, too.</translation>
    </message>
    <message>
        <source>Check the clocks of all nodes. If they are right, this ends by itself at that time.</source>
        <translation>Check the clocks of all nodes. If they are right, this ends by itself at that time.</translation>
    </message>
    <message>
        <source>The connected node sees no majority, so it may be the one that is cut off. Check the network, and whether the other nodes are running.</source>
        <translation>The connected node sees no majority, so it may be the one that is cut off. Check the network, and whether the other nodes are running.</translation>
    </message>
    <message>
        <source>If it has lost its vote through nesoi voters set --force, it must stay off, or it could form a second majority. Otherwise, start it again or remove it.</source>
        <translation>If it has lost its vote through nesoi voters set --force, it must stay off, or it could form a second majority. Otherwise, start it again or remove it.</translation>
    </message>
    <message>
        <source>The deletion of the application was overwritten by a write that had not seen it.</source>
        <translation>The deletion of the application was overwritten by a write that had not seen it.</translation>
    </message>
    <message>
        <source>Delete the application again, or acknowledge this entry to keep it.</source>
        <translation>Delete the application again, or acknowledge this entry to keep it.</translation>
    </message>
    <message>
        <source>A change was overwritten by a deletion that had not seen it.</source>
        <translation>A change was overwritten by a deletion that had not seen it.</translation>
    </message>
    <message>
        <source>Restore that version from the history, or acknowledge this entry.</source>
        <translation>Restore that version from the history, or acknowledge this entry.</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over to another node.</source>
        <translation>Start it, or hand its vote over to another node.</translation>
    </message>
    <message>
        <source>The node is running, but cut off.</source>
        <translation>The node is running, but cut off.</translation>
    </message>
    <message>
        <source>The node is running and sees a majority, but the connected node cannot reach it.</source>
        <translation>The node is running and sees a majority, but the connected node cannot reach it.</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between the nodes.</source>
        <translation>Check the network and the firewalls between the nodes.</translation>
    </message>
    <message>
        <source>Site %1 has no live instance.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>Site %1 has no live instance.</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>These sites have no live instance: %1.</translation>
    </message>
    <message>
        <source>Check the machines there, and their connection to the nodes.</source>
        <translation>Check the machines there, and their connection to the nodes.</translation>
    </message>
    <message>
        <source>site lost</source>
        <extracomment>State of a service that has no live instance in a site, such as a data centre.</extracomment>
        <translation>site lost</translation>
    </message>
    <message>
        <source>A change of %1 may be the cause.</source>
        <extracomment>%1: path of an application. %2: a text such as &quot;just now&quot; or &quot;3 min ago&quot;.</extracomment>
        <translation>A change of %1 may be the cause.</translation>
    </message>
    <message>
        <source>%1 was changed %2.</source>
        <translation>%1 was changed %2.</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusWatch</name>
    <message>
        <source>The response of the node is invalid.</source>
        <translation>The response of the node is invalid.</translation>
    </message>
</context>
<context>
    <name>nesoi::StoreDialog</name>
    <message>
        <source>Enter a text in UTF-8 of at most 64 KiB. Encode binary data, for example with base64.</source>
        <translation>Enter a text in UTF-8 of at most 64 KiB. Encode binary data, for example with base64.</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Value</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Show</translation>
    </message>
    <message>
        <source>From File…</source>
        <translation>From File…</translation>
    </message>
    <message>
        <source>You can paste several lines. A final line break is left out.</source>
        <translation>You can paste several lines. A final line break is left out.</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Discard what you have entered?</translation>
    </message>
</context>
<context>
    <name>nesoi::SubjectField</name>
    <message>
        <source>There is no application %1 yet: the web-hook waits for it.</source>
        <translation>There is no application %1 yet: the web-hook waits for it.</translation>
    </message>
    <message>
        <source>There is no service %1 yet: the web-hook waits for it.</source>
        <translation>There is no service %1 yet: the web-hook waits for it.</translation>
    </message>
    <message>
        <source>&amp;Watches</source>
        <extracomment>Label of a field: the application or service that a web-hook watches.</extracomment>
        <translation>&amp;Watches</translation>
    </message>
    <message>
        <source>A web-hook for a prefix needs release 0.6.0 on all nodes. Upgrade them, or enter one application.</source>
        <translation>A web-hook for a prefix needs release 0.6.0 on all nodes. Upgrade them, or enter one application.</translation>
    </message>
    <message>
        <source>Enter /app/NAME for an application, /app/PREFIX* for several, or /srv/NAME for a service.</source>
        <extracomment>Keep &quot;/app/&quot; and &quot;/srv/&quot; as they are. NAME and PREFIX may be translated.</extracomment>
        <translation>Enter /app/NAME for an application, /app/PREFIX* for several, or /srv/NAME for a service.</translation>
    </message>
</context>
<context>
    <name>nesoi::ThemeMenu</name>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the theme of the desktop.</extracomment>
        <translation>&amp;Follow the system</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <extracomment>Theme with dark text on a light background.</extracomment>
        <translation>&amp;Light</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <extracomment>Theme with light text on a dark background.</extracomment>
        <translation>&amp;Dark</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Theme</translation>
    </message>
</context>
<context>
    <name>nesoi::TileList</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <extracomment>The last tile stands for the nodes or applications that have no tile of their own.</extracomment>
        <translation>
            <numerusform>and %Ln more</numerusform>
            <numerusform>and %Ln more</numerusform>
        </translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Show All</translation>
    </message>
</context>
<context>
    <name>nesoi::TimelineView</name>
    <message>
        <source>Undo…</source>
        <translation>Undo…</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Restore…</translation>
    </message>
    <message>
        <source>History</source>
        <extracomment>Title of a tab: the changes and rollouts of an application.</extracomment>
        <translation>History</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenForm</name>
    <message>
        <source>Path</source>
        <translation>Path</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>Permission</translation>
    </message>
    <message>
        <source>Add Rule</source>
        <translation>Add Rule</translation>
    </message>
    <message>
        <source>Remove this rule</source>
        <translation>Remove this rule</translation>
    </message>
    <message>
        <source>read</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>read</translation>
    </message>
    <message>
        <source>read and write</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>read and write</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>none</translation>
    </message>
    <message>
        <source>Permissions</source>
        <extracomment>Heading of a list of rules.</extracomment>
        <translation>Permissions</translation>
    </message>
    <message>
        <source>A rule also applies to everything below its path. If several rules match, the one with the longest path wins.</source>
        <translation>A rule also applies to everything below its path. If several rules match, the one with the longest path wins.</translation>
    </message>
    <message>
        <source>Expires on</source>
        <extracomment>Check box, followed by a time.</extracomment>
        <translation>Expires on</translation>
    </message>
    <message>
        <source>Time of expiry</source>
        <translation>Time of expiry</translation>
    </message>
    <message>
        <source>store (only secrets)</source>
        <extracomment>What a token may do at a path below /secrets: store new values, but read none.</extracomment>
        <translation>store (only secrets)</translation>
    </message>
    <message>
        <source>This token also has “trust” or “quota”. The form keeps them, and the Text tab shows them.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>This token also has “trust” or “quota”. The form keeps them, and the Text tab shows them.</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenPresetFields</name>
    <message>
        <source>Enter the full name of an existing application.</source>
        <translation>Enter the full name of an existing application.</translation>
    </message>
    <message>
        <source>No secrets were added. %1</source>
        <extracomment>%1: a sentence.</extracomment>
        <translation>No secrets were added. %1</translation>
    </message>
    <message>
        <source>Instance: runs an application</source>
        <translation>Instance: runs an application</translation>
    </message>
    <message>
        <source>CI: changes an application</source>
        <translation>CI: changes an application</translation>
    </message>
    <message>
        <source>Reader: changes nothing</source>
        <translation>Reader: changes nothing</translation>
    </message>
    <message>
        <source>On call: changes all applications and services</source>
        <translation>On call: changes all applications and services</translation>
    </message>
    <message>
        <source>Prometheus: reads metrics and hosts</source>
        <translation>Prometheus: reads metrics and hosts</translation>
    </message>
    <message>
        <source>Preset</source>
        <extracomment>A ready-made set of permissions for a token.</extracomment>
        <translation>Preset</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Application</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Service</translation>
    </message>
    <message>
        <source>May read the &amp;secrets that the application uses now</source>
        <translation>May read the &amp;secrets that the application uses now</translation>
    </message>
    <message>
        <source>The console knows no application with this name. Check the spelling.</source>
        <translation>The console knows no application with this name. Check the spelling.</translation>
    </message>
</context>
<context>
    <name>nesoi::TokensPage</name>
    <message>
        <source>never</source>
        <translation>never</translation>
    </message>
    <message>
        <source>You use the token “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>You use the token “%1”.</translation>
    </message>
    <message>
        <source>There are no tokens yet</source>
        <translation>There are no tokens yet</translation>
    </message>
    <message>
        <source>Create one for each application or person. A token defines what its owner has permission to read and change.</source>
        <translation>Create one for each application or person. A token defines what its owner has permission to read and change.</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>Tokens</translation>
    </message>
    <message>
        <source>&amp;New Token…</source>
        <translation>&amp;New Token…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Rules</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Expires</translation>
    </message>
    <message>
        <source>secret revoked</source>
        <extracomment>State of a token, in place of the time at which it expires.</extracomment>
        <translation>secret revoked</translation>
    </message>
    <message>
        <source>This token cannot be used. Delete it, or save a change to get a new secret.</source>
        <translation>This token cannot be used. Delete it, or save a change to get a new secret.</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>Rotate…</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>Rotate %1</translation>
    </message>
    <message>
        <source>Overlap in minutes</source>
        <translation>Overlap in minutes</translation>
    </message>
    <message>
        <source>The token gets a new secret. The previous one stays valid for this time, so that its users can switch. After a leak, enter 0.</source>
        <translation>The token gets a new secret. The previous one stays valid for this time, so that its users can switch. After a leak, enter 0.</translation>
    </message>
    <message>
        <source>Rotate</source>
        <translation>Rotate</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>expired</translation>
    </message>
</context>
<context>
    <name>nesoi::UnsavedGuard</name>
    <message>
        <source>Unsaved Changes</source>
        <translation>Unsaved Changes</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) were not saved. Discard them?</source>
        <translation>
            <numerusform>%n change was not saved. Discard it?</numerusform>
            <numerusform>%n changes were not saved. Discard them?</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep &amp;Editing</source>
        <extracomment>Button: closes this question, so that the user can save the changes.</extracomment>
        <translation>Keep &amp;Editing</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <extracomment>Button: discards the unsaved changes.</extracomment>
        <translation>&amp;Discard Changes</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionDiff</name>
    <message>
        <source>The difference is not known: the history does not have the earlier version.</source>
        <translation>The difference is not known: the history does not have the earlier version.</translation>
    </message>
    <message>
        <source>The difference is not known. %1</source>
        <translation>The difference is not known. %1</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionList</name>
    <message>
        <source>Changes</source>
        <translation>Changes</translation>
    </message>
    <message>
        <source>The history could not be read. %1</source>
        <translation>The history could not be read. %1</translation>
    </message>
    <message numerus="yes">
        <source>Reading the history: %Ln change(s) so far…</source>
        <translation>
            <numerusform>Reading the history: %Ln change so far…</numerusform>
            <numerusform>Reading the history: %Ln changes so far…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Only the newest %Ln change(s) have been read.</source>
        <translation>
            <numerusform>Only %Ln change has been read, the newest one.</numerusform>
            <numerusform>Only the newest %Ln changes have been read.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln change(s).</source>
        <extracomment>%1: the number of changes that the filter leaves.</extracomment>
        <translation>
            <numerusform>%1 of %Ln change.</numerusform>
            <numerusform>%1 of %Ln changes.</numerusform>
        </translation>
    </message>
    <message>
        <source>The history has no changes here.</source>
        <translation>The history has no changes here.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s).</source>
        <translation>
            <numerusform>%Ln change.</numerusform>
            <numerusform>%Ln changes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The history has %Ln gap(s): some versions are not kept.</source>
        <translation>
            <numerusform>The history has %Ln gap: some versions are not kept.</numerusform>
            <numerusform>The history has %Ln gaps: some versions are not kept.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s) cannot be reached, and may have more changes.</source>
        <translation>
            <numerusform>%Ln node cannot be reached, and may have more changes.</numerusform>
            <numerusform>%Ln nodes cannot be reached, and may have more changes.</numerusform>
        </translation>
    </message>
    <message>
        <source>The node reports that some versions are missing.</source>
        <translation>The node reports that some versions are missing.</translation>
    </message>
    <message>
        <source>This node is too old to list changed keys and rollouts.</source>
        <translation>This node is too old to list changed keys and rollouts.</translation>
    </message>
    <message>
        <source>Changes of hosts are left out.</source>
        <translation>Changes of hosts are left out.</translation>
    </message>
    <message numerus="yes">
        <source>The keys of %Ln change(s) are not fully known.</source>
        <translation>
            <numerusform>The keys of %Ln change are not fully known.</numerusform>
            <numerusform>The keys of %Ln changes are not fully known.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::VersionModel</name>
    <message>
        <source>%1, but overwritten</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. Another user changed it at the same time and won.</extracomment>
        <translation>%1, but overwritten</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Time</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Resource</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Change</translation>
    </message>
    <message>
        <source>By</source>
        <extracomment>Title of a column: who made a change.</extracomment>
        <translation>By</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why a change was made.</extracomment>
        <translation>Reason</translation>
    </message>
    <message>
        <source>%1, after a gap</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. The version before is missing in the history.</extracomment>
        <translation>%1, after a gap</translation>
    </message>
    <message>
        <source>rollout waiting</source>
        <translation>rollout waiting</translation>
    </message>
    <message>
        <source>rollout running</source>
        <translation>rollout running</translation>
    </message>
    <message>
        <source>rollout promoted</source>
        <translation>rollout promoted</translation>
    </message>
    <message>
        <source>rollout rolled back</source>
        <translation>rollout rolled back</translation>
    </message>
    <message>
        <source>rollout aborted</source>
        <translation>rollout aborted</translation>
    </message>
    <message>
        <source>rollout superseded</source>
        <translation>rollout superseded</translation>
    </message>
    <message>
        <source>rollout rejected</source>
        <translation>rollout rejected</translation>
    </message>
    <message>
        <source>rollout not started</source>
        <translation>rollout not started</translation>
    </message>
    <message>
        <source>stored without a trial</source>
        <translation>stored without a trial</translation>
    </message>
    <message>
        <source>rollout, outcome unknown</source>
        <translation>rollout, outcome unknown</translation>
    </message>
    <message>
        <source>(not known)</source>
        <extracomment>It is not known which keys a change has changed.</extracomment>
        <translation>(not known)</translation>
    </message>
    <message>
        <source>Changed keys</source>
        <translation>Changed keys</translation>
    </message>
    <message>
        <source>created</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>created</translation>
    </message>
    <message>
        <source>changed</source>
        <extracomment>What happened to a resource: its content was changed.</extracomment>
        <translation>changed</translation>
    </message>
    <message>
        <source>deleted</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>deleted</translation>
    </message>
    <message>
        <source>expired</source>
        <extracomment>What happened to a host: its last heartbeat is too long ago.</extracomment>
        <translation>expired</translation>
    </message>
    <message>
        <source>came back</source>
        <extracomment>What happened to a host: it had expired and sent a heartbeat again.</extracomment>
        <translation>came back</translation>
    </message>
    <message>
        <source>reverted automatically</source>
        <extracomment>What happened to an application: the cluster has brought its previous version back.</extracomment>
        <translation>reverted automatically</translation>
    </message>
    <message>
        <source>urgent rollout</source>
        <translation>urgent rollout</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the short name of a version of a resource, such as 3f9c2ab.</extracomment>
        <translation>Version</translation>
    </message>
    <message>
        <source>secret %1</source>
        <extracomment>Among the keys that a change has changed. %1: name of a secret.</extracomment>
        <translation>secret %1</translation>
    </message>
    <message>
        <source>put back in service</source>
        <extracomment>What happened to a host.</extracomment>
        <translation>put back in service</translation>
    </message>
    <message>
        <source>taken out of service</source>
        <translation>taken out of service</translation>
    </message>
    <message>
        <source>after %1</source>
        <extracomment>When a proposal was rejected. Only the time of the proposal is known, which is %1.</extracomment>
        <translation>after %1</translation>
    </message>
    <message>
        <source>Proposed by %1 on %2</source>
        <extracomment>%1: name of a user. %2: a date and a time.</extracomment>
        <translation>Proposed by %1 on %2</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionPair</name>
    <message>
        <source>%1: %2</source>
        <extracomment>A fact about a file or a secret, such as &quot;Line breaks: CRLF&quot;.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>The file is empty.</source>
        <translation>The file is empty.</translation>
    </message>
    <message>
        <source>%1 (added)</source>
        <extracomment>%1: path of a file in a folder.</extracomment>
        <translation>%1 (added)</translation>
    </message>
    <message>
        <source>%1 (changed)</source>
        <translation>%1 (changed)</translation>
    </message>
    <message>
        <source>%1 (removed)</source>
        <translation>%1 (removed)</translation>
    </message>
    <message>
        <source>Patch for %1: %2</source>
        <extracomment>%1: name of a host or a label. %2: such as &quot;site.conf (changed)&quot;.</extracomment>
        <translation>Patch for %1: %2</translation>
    </message>
    <message>
        <source>The patch removes this file.</source>
        <translation>The patch removes this file.</translation>
    </message>
    <message>
        <source>Spelling of the patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Spelling of the patch for %1</translation>
    </message>
    <message>
        <source>Version of the secret %1</source>
        <extracomment>%1: name of a secret. A filter, such as &quot;url&quot;, escapes its value.</extracomment>
        <translation>Version of the secret %1</translation>
    </message>
    <message>
        <source>Filter for the secret %1</source>
        <translation>Filter for the secret %1</translation>
    </message>
    <message>
        <source>Values that differ from the file</source>
        <translation>Values that differ from the file</translation>
    </message>
    <message>
        <source>Encoding of the file</source>
        <translation>Encoding of the file</translation>
    </message>
    <message>
        <source>Line break at the end</source>
        <translation>Line break at the end</translation>
    </message>
    <message>
        <source>Line breaks</source>
        <translation>Line breaks</translation>
    </message>
    <message>
        <source>Format of the file</source>
        <translation>Format of the file</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>yes</translation>
    </message>
    <message>
        <source>no</source>
        <translation>no</translation>
    </message>
    <message>
        <source>Other fields of the document</source>
        <translation>Other fields of the document</translation>
    </message>
</context>
<context>
    <name>nesoi::WelcomePage</name>
    <message>
        <source>Welcome to Nesoi</source>
        <translation>Welcome to Nesoi</translation>
    </message>
    <message>
        <source>Connect to any node of your cluster. The console discovers the other nodes automatically.</source>
        <translation>Connect to any node of your cluster. The console discovers the other nodes automatically.</translation>
    </message>
    <message>
        <source>A&amp;ddress of a node</source>
        <translation>A&amp;ddress of a node</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>&amp;Connect</translation>
    </message>
    <message>
        <source>Your connections</source>
        <translation>Your connections</translation>
    </message>
    <message>
        <source>&amp;Manage connections…</source>
        <extracomment>Button: opens the list of saved connections.</extracomment>
        <translation>&amp;Manage connections…</translation>
    </message>
    <message>
        <source>No cluster yet?</source>
        <translation>No cluster yet?</translation>
    </message>
    <message>
        <source>Command that starts a cluster</source>
        <translation>Command that starts a cluster</translation>
    </message>
    <message>
        <source>C&amp;opy</source>
        <extracomment>Button: copies a command to the clipboard.</extracomment>
        <translation>C&amp;opy</translation>
    </message>
    <message>
        <source>&amp;Import a context file…</source>
        <extracomment>Button: opens a file with the addresses, the CA and a token of a cluster.</extracomment>
        <translation>&amp;Import a context file…</translation>
    </message>
    <message>
        <source>The console keeps trying to connect.</source>
        <translation>The console keeps trying to connect.</translation>
    </message>
    <message>
        <source>&amp;Retry now</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>&amp;Retry now</translation>
    </message>
    <message>
        <source>To start a node on this computer, run this command. Then connect to 127.0.0.1:%1.</source>
        <extracomment>%1 is a port.</extracomment>
        <translation>To start a node on this computer, run this command. Then connect to 127.0.0.1:%1.</translation>
    </message>
</context>
<context>
    <name>nesoi::WindowMenus</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;File</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;View</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <extracomment>Menu with commands that lead to other places in the program.</extracomment>
        <translation>&amp;Go</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Help</translation>
    </message>
    <message>
        <source>&amp;Connections…</source>
        <translation>&amp;Connections…</translation>
    </message>
    <message>
        <source>&amp;Disconnect</source>
        <translation>&amp;Disconnect</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Quit</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>Zoom &amp;in</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>Zoom &amp;out</translation>
    </message>
    <message>
        <source>&amp;Normal size</source>
        <translation>&amp;Normal size</translation>
    </message>
    <message>
        <source>F&amp;ind anything…</source>
        <extracomment>Opens the command palette.</extracomment>
        <translation>F&amp;ind anything…</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <extracomment>Returns to the previous place.</extracomment>
        <translation>&amp;Back</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>&amp;Forward</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>&amp;Keyboard shortcuts</translation>
    </message>
    <message>
        <source>&amp;About Nesoi</source>
        <translation>&amp;About Nesoi</translation>
    </message>
    <message>
        <source>New &amp;Window</source>
        <translation>New &amp;Window</translation>
    </message>
    <message>
        <source>Co&amp;mpare With…</source>
        <extracomment>Compares the cluster with another one or with a file.</extracomment>
        <translation>Co&amp;mpare With…</translation>
    </message>
    <message>
        <source>Cl&amp;ose Window</source>
        <translation>Cl&amp;ose Window</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>Si&amp;gn Out</translation>
    </message>
    <message>
        <source>Use Another &amp;Token…</source>
        <translation>Use Another &amp;Token…</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>Sign &amp;In…</translation>
    </message>
    <message>
        <source>Import a Context File…</source>
        <translation>Import a Context File…</translation>
    </message>
    <message>
        <source>Undo Last Change…</source>
        <extracomment>Undoes the last change that the user has sent to the cluster.</extracomment>
        <translation>Undo Last Change…</translation>
    </message>
</context>
<context>
    <name>nesoi::WriteNotice</name>
    <message>
        <source>The node has accepted the change alone, without the leader.</source>
        <translation>The node has accepted the change alone, without the leader.</translation>
    </message>
    <message>
        <source>A change through another node may overwrite it, so check the history later.</source>
        <translation>A change through another node may overwrite it, so check the history later.</translation>
    </message>
    <message>
        <source>The node has accepted the change</source>
        <translation>The node has accepted the change</translation>
    </message>
    <message>
        <source>Saved only on a node that is cut off</source>
        <translation>Saved only on a node that is cut off</translation>
    </message>
</context>
</TS>
