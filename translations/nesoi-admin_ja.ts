<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="ja" sourcelanguage="en">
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
        <translation>まだ何もありません。{ と } で始めてください。</translation>
    </message>
    <message>
        <source>Expected a value: a string in &quot;quotes&quot;, a number, true, false, null, { } or [ ].</source>
        <translation>ここには値が必要です: &quot;引用符&quot; で囲んだ文字列、数値、true、false、null、{ }、[ ] のいずれか。</translation>
    </message>
    <message>
        <source>Expected a key in &quot;quotes&quot;.</source>
        <extracomment>The name of a member of a JSON object.</extracomment>
        <translation>ここには &quot;引用符&quot; で囲んだキーが必要です。</translation>
    </message>
    <message>
        <source>Expected a colon between the key and its value.</source>
        <translation>キーと値の間にはコロンが必要です。</translation>
    </message>
    <message>
        <source>A comma or a closing bracket is missing before this.</source>
        <translation>この前にコンマか閉じ括弧がありません。</translation>
    </message>
    <message>
        <source>Remove this comma: nothing follows before the closing bracket.</source>
        <translation>このコンマは不要です: 閉じ括弧の前に何も続きません。</translation>
    </message>
    <message>
        <source>This bracket does not match the last opening bracket.</source>
        <translation>この括弧は直前の開き括弧と対応していません。</translation>
    </message>
    <message>
        <source>This bracket is never closed.</source>
        <translation>この括弧は閉じられていません。</translation>
    </message>
    <message>
        <source>This string has no closing quote.</source>
        <translation>この文字列には閉じる引用符がありません。</translation>
    </message>
    <message>
        <source>Write this character as an escape sequence, such as \t for a tab.</source>
        <translation>この文字はエスケープで書いてください。タブなら \t です。</translation>
    </message>
    <message>
        <source>After a backslash, JSON allows only &quot; \ / b f n r t and u with four hexadecimal digits. Write a backslash itself as \\.</source>
        <translation>JSON でバックスラッシュの後に置けるのは &quot; \ / b f n r t と、16 進 4 桁を伴う u だけです。バックスラッシュ自体は \\ と書いてください。</translation>
    </message>
    <message>
        <source>This is not a valid JSON number. If it is a string, put it in &quot;quotes&quot;.</source>
        <translation>JSON の有効な数値ではありません。文字列なら &quot;引用符&quot; で囲んでください。</translation>
    </message>
    <message>
        <source>Only the words true, false and null are valid without quotes. Put any other text in &quot;quotes&quot;.</source>
        <translation>引用符なしで使える単語は true、false、null だけです。ほかの文字列は &quot;引用符&quot; で囲んでください。</translation>
    </message>
    <message>
        <source>Unexpected text after the end of the JSON value.</source>
        <translation>ここには何も続けられません: JSON はこの前で終わっています。</translation>
    </message>
    <message>
        <source>Expected an object in braces: { }.</source>
        <translation>ここには波括弧 { } で囲んだオブジェクトが必要です。</translation>
    </message>
    <message>
        <source>This is nested too deeply.</source>
        <translation>入れ子が深すぎます。</translation>
    </message>
    <message>
        <source>This number has too many digits to be stored exactly. Put it in &quot;quotes&quot;.</source>
        <translation>この数値は桁数が多すぎるため、正確に保存できません。&quot;引用符&quot; で囲んでください。</translation>
    </message>
    <message>
        <source>This key is used twice here. Choose another one.</source>
        <translation>このキーはここで 2 回使われています。別のキーを選んでください。</translation>
    </message>
    <message>
        <source>This duration must be longer than 0 seconds, and at most 10 years.</source>
        <translation>時間は 0 秒より長く、10 年以内にしてください。</translation>
    </message>
    <message>
        <source>Expected a URL such as https://10.0.0.7:4322/nesoi, without spaces or “#”.</source>
        <translation>ここには https://10.0.0.7:4322/nesoi のような URL が必要です。空白と「#」は使えません。</translation>
    </message>
    <message>
        <source>A secret has 16 to 256 characters. The secret of another web-hook cannot be copied.</source>
        <translation>シークレットは 16 文字から 256 文字までです。ほかの Web フックのシークレットはコピーできません。</translation>
    </message>
    <message>
        <source>A rule needs the path of an application or a service, such as /app/shop, a whole collection such as /srv, or a prefix such as /app/shop*.</source>
        <translation>ルールには、/app/shop のようなアプリケーションやサービスのパス、/srv のようなコレクション全体、または /app/shop* のようなプレフィックスが必要です。</translation>
    </message>
    <message>
        <source>The field “config” is missing. It must hold the configuration.</source>
        <extracomment>Do not translate the word in quotes.</extracomment>
        <translation>フィールド「config」がありません。設定はこのフィールドに書きます。</translation>
    </message>
    <message>
        <source>Add the field “%1”.</source>
        <translation>フィールド「%1」を追加してください。</translation>
    </message>
    <message>
        <source>This must be the name of the resource. To change it, use More → Rename.</source>
        <translation>ここはリソースの名前でなければなりません。変更するには「その他」→「名前を変更」を使ってください。</translation>
    </message>
    <message>
        <source>Endpoints must map names to strings, such as {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</source>
        <translation>エンドポイントは {&quot;http&quot;: &quot;http://10.0.0.7/&quot;} のような名前と文字列の組です。</translation>
    </message>
    <message>
        <source>Expected true or false.</source>
        <translation>ここには true か false が必要です。</translation>
    </message>
    <message>
        <source>Expected a timestamp in UTC, such as &quot;2027-01-31 12:00:00&quot;.</source>
        <translation>ここには &quot;2027-01-31 12:00:00&quot; のような UTC のタイムスタンプが必要です。</translation>
    </message>
    <message>
        <source>“config” must match the values in the application&apos;s file. Edit the file on the “Configuration” tab.</source>
        <extracomment>Do not translate &quot;config&quot;.</extracomment>
        <translation>「config」の値はアプリケーションのファイルと同じでなければなりません。「設定」タブでファイルを編集してください。</translation>
    </message>
    <message>
        <source>The patches in “for” need a format with keys. Remove them, or choose another format.</source>
        <extracomment>Do not translate &quot;for&quot;.</extracomment>
        <translation>「for」のパッチにはキーを持つ形式が必要です。パッチを削除するか、別の形式を選んでください。</translation>
    </message>
    <message>
        <source>The file contains a character that its encoding, Latin-1, cannot represent. Remove it, or set “encoding” to utf-8 on the “Document” tab.</source>
        <extracomment>Do not translate &quot;encoding&quot;.</extracomment>
        <translation>ファイルの文字コード Latin-1 にない文字が含まれています。その文字を削除するか、「ドキュメント」タブで「encoding」を utf-8 にしてください。</translation>
    </message>
    <message>
        <source>%1 To keep the text as it is, choose the format “%2”.</source>
        <extracomment>%1: a sentence that says what is wrong. %2: such as &quot;YAML&quot;.</extracomment>
        <translation>%1テキストをそのまま保つには、形式「%2」を選んでください。</translation>
    </message>
    <message>
        <source>This is %1, not JSON.</source>
        <translation>これは JSON ではなく %1 です。</translation>
    </message>
    <message>
        <source>JSON has no comments.</source>
        <translation>JSON にはコメントを書けません。</translation>
    </message>
    <message>
        <source>Not valid as %1: %2.</source>
        <extracomment>%1: such as &quot;YAML&quot;. %2: the cause, in English.</extracomment>
        <translation>%1 として無効です: %2。</translation>
    </message>
    <message>
        <source>Schema, with the patch “%1” in “for”: %2.</source>
        <extracomment>%1: name of a patch. %2: in English, such as &quot;pool.max must be at most 100&quot;. Do not translate &quot;for&quot;.</extracomment>
        <translation>スキーマ (「for」のパッチ「%1」の適用時): %2。</translation>
    </message>
    <message>
        <source>Schema: %1.</source>
        <extracomment>%1: in English, such as &quot;pool.max must be at most 100&quot;.</extracomment>
        <translation>スキーマ: %1。</translation>
    </message>
    <message>
        <source>JSON file</source>
        <extracomment>A format. It keeps comments and white space, unlike the format &quot;JSON&quot;.</extracomment>
        <translation>JSON ファイル</translation>
    </message>
    <message>
        <source>Plain text</source>
        <extracomment>A format: any text.</extracomment>
        <translation>プレーンテキスト</translation>
    </message>
    <message>
        <source>Nesoi reads YAML 1.2. Programs that read YAML 1.1, such as Spring and PyYAML, get another value. Write strings in quotes, and numbers as plain decimals.</source>
        <translation>Nesoi は YAML 1.2 として読み込みます。Spring や PyYAML など YAML 1.1 を使うプログラムでは別の値になります。文字列は引用符で囲み、数値は通常の 10 進数で書いてください。</translation>
    </message>
    <message>
        <source>Nesoi and YAML 1.2 read %1, but programs that read YAML 1.1, such as Spring and PyYAML, get %2. Write strings in quotes, and numbers as plain decimals.</source>
        <extracomment>%1, %2: two values, such as 10 and 8.</extracomment>
        <translation>Nesoi と YAML 1.2 では %1 ですが、Spring や PyYAML など YAML 1.1 を使うプログラムでは %2 になります。文字列は引用符で囲み、数値は通常の 10 進数で書いてください。</translation>
    </message>
    <message>
        <source>A word that begins with “!” is a tag, so Nesoi reads null, and PyYAML refuses the file. Put the value in quotes.</source>
        <translation>「!」で始まる語はタグなので、Nesoi は null として読み込み、PyYAML はファイルを拒否します。値を引用符で囲んでください。</translation>
    </message>
    <message>
        <source>This “---” adds an empty document. Nesoi reads a list of documents, but Spring ignores the empty one. Remove the line.</source>
        <translation>この「---」は空のドキュメントを追加します。Nesoi はドキュメントのリストとして読み込みますが、Spring は空のものを無視します。この行を削除してください。</translation>
    </message>
    <message>
        <source>Spring can limit the document that begins here to a profile, but Nesoi always reads it. Use a separate application for each profile.</source>
        <translation>Spring はここから始まるドキュメントを特定のプロファイルに限定できますが、Nesoi は常に読み込みます。プロファイルごとに別のアプリケーションを使ってください。</translation>
    </message>
    <message>
        <source>Nesoi reads one key with dots, so the schema&apos;s rules for that path do not apply. Spring reads nested keys. Write them nested.</source>
        <translation>Nesoi はドットを含む 1 つのキーとして読み込むため、そのパスに対するスキーマの規則は適用されません。Spring は入れ子のキーとして読み込みます。入れ子で書いてください。</translation>
    </message>
    <message>
        <source>Nesoi cuts the comment from this value, but systemd and Python&apos;s configparser keep it. Move the comment to a line of its own.</source>
        <translation>Nesoi はこの値からコメントを取り除きますが、systemd と Python の configparser は値に含めます。コメントを別の行に移してください。</translation>
    </message>
    <message>
        <source>Nesoi keeps the “#” in this value, but the dotenv of Node.js ends the value there. Put the value in quotes.</source>
        <translation>Nesoi はこの値の「#」を残しますが、Node.js の dotenv はそこで値を終了します。値を引用符で囲んでください。</translation>
    </message>
    <message>
        <source>Nesoi keeps the backticks around this value, but the dotenv of Node.js removes them. Use quotes instead.</source>
        <translation>Nesoi はこの値を囲むバッククォートを残しますが、Node.js の dotenv は取り除きます。代わりに引用符を使ってください。</translation>
    </message>
    <message>
        <source>Nesoi reads only this value of the key. Other programs also read the one in line %L1, or refuse the file.</source>
        <translation>Nesoi はこのキーのこの値だけを読み込みます。他のプログラムは %L1 行目の値も読み込むか、ファイルを拒否します。</translation>
    </message>
    <message>
        <source>Nesoi merges this section with the one in line %L1. Other programs keep them apart, or refuse the file.</source>
        <translation>Nesoi はこのセクションを %L1 行目のセクションと統合します。他のプログラムは別々に扱うか、ファイルを拒否します。</translation>
    </message>
    <message>
        <source>Nesoi keeps the backslash at the end of this line, but systemd continues the value in the next line. Write the value in one line.</source>
        <translation>Nesoi は行末のバックスラッシュを残しますが、systemd は値を次の行に続けます。値を 1 行で書いてください。</translation>
    </message>
    <message>
        <source>This line has a no-break space (U+00A0). It looks like a space, but Nesoi reads it as a part of the key or the value. Replace it with a space.</source>
        <translation>この行にはノーブレークスペース (U+00A0) があります。空白に見えますが、Nesoi はキーまたは値の一部として読み込みます。通常の空白に置き換えてください。</translation>
    </message>
    <message>
        <source>Nesoi reads this file as Unicode, but Java programs may read it as Latin-1. Write the characters outside of ASCII as \uXXXX.</source>
        <translation>Nesoi はこのファイルを Unicode として読み込みますが、Java プログラムは Latin-1 として読み込むことがあります。ASCII 以外の文字は \uXXXX と書いてください。</translation>
    </message>
    <message>
        <source>Nesoi skips the byte order mark of this file, but Java, Python&apos;s configparser and shells read it as text. Store the file without it.</source>
        <translation>Nesoi はこのファイルのバイトオーダーマークを読み飛ばしますが、Java、Python の configparser、シェルはテキストとして読み込みます。これを付けずにファイルを保存してください。</translation>
    </message>
    <message>
        <source>Further places of this kind: %L1.</source>
        <translation>同じ種類の箇所がほかに %L1 件あります。</translation>
    </message>
    <message>
        <source>This change removes all keys of the configuration.</source>
        <translation>この変更は設定のすべてのキーを削除します。</translation>
    </message>
</context>
<context>
    <name>HookTexts</name>
    <message>
        <source>The last attempt timed out.</source>
        <translation>前回は時間内に応答がありませんでした。</translation>
    </message>
    <message>
        <source>The last attempt could not reach the receiver.</source>
        <translation>前回は受信側に接続できませんでした。</translation>
    </message>
    <message>
        <source>In the last attempt, the TLS connection failed or was not trusted.</source>
        <translation>前回は TLS 接続に失敗したか、接続が信頼できませんでした。</translation>
    </message>
    <message>
        <source>In the last attempt, the node was not allowed to send to this address.</source>
        <extracomment>The operators of a node decide where it may send notifications.</extracomment>
        <translation>前回はノードに送信先への送信が許可されていませんでした。</translation>
    </message>
    <message>
        <source>The last response had status %1.</source>
        <extracomment>%1: an HTTP status, such as 503.</extracomment>
        <translation>最後の応答のステータスは %1 でした。</translation>
    </message>
    <message>
        <source>The next attempt is about to start.</source>
        <translation>まもなく再試行します。</translation>
    </message>
    <message>
        <source>Next attempt in %1.</source>
        <extracomment>When a notification is sent again. %1: a duration, such as &quot;8 s&quot;.</extracomment>
        <translation>%1後に再試行します。</translation>
    </message>
    <message>
        <source>Idle</source>
        <extracomment>State of a web-hook, as a title: nothing has been delivered to it yet.</extracomment>
        <translation>待機</translation>
    </message>
    <message>
        <source>Healthy</source>
        <extracomment>State of a web-hook, as a title.</extracomment>
        <translation>正常</translation>
    </message>
    <message>
        <source>Last Attempt Failed</source>
        <extracomment>State of a web-hook, as a title: a test was not received, and there is nothing else to send.</extracomment>
        <translation>前回の試行は失敗</translation>
    </message>
    <message>
        <source>Retrying</source>
        <extracomment>State of a web-hook, as a title: the last delivery failed and will be repeated.</extracomment>
        <translation>再試行中</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>State of a web-hook, as a title: deliveries have failed, and nothing is sent until there is a new change.</extracomment>
        <translation>失敗</translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Title if the state of a web-hook is unknown.</extracomment>
        <translation>配信</translation>
    </message>
    <message numerus="yes">
        <source>%Ln attempt(s) in a row have failed.</source>
        <extracomment>How many deliveries to a web-hook have failed in a row.</extracomment>
        <translation>
            <numerusform>%Ln 回続けて失敗しました。</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing has been sent to this web-hook yet.</source>
        <translation>まだ何も送信されていません。</translation>
    </message>
    <message>
        <source>The last notification was received %1.</source>
        <comment>%1 is how long ago</comment>
        <translation>最後の通知は受信されました (%1)。</translation>
    </message>
    <message>
        <source>No notification is pending.</source>
        <translation>送信待ちのものはありません。</translation>
    </message>
    <message>
        <source>Deliveries have stopped until %1 changes or a test succeeds.</source>
        <extracomment>%1: the resource that a web-hook watches, such as &quot;/app/shop&quot;.</extracomment>
        <translation>%1 が変更されるか、テストが受信されるまで送信を中止しています。</translation>
    </message>
    <message>
        <source>The last attempt sent nothing, because the leader could not write to its disk.</source>
        <translation>前回は、リーダーのノードがディスクに書き込めなかったため、何も送信されませんでした。</translation>
    </message>
    <message>
        <source>Redirects are not followed. Enter the new address of the receiver.</source>
        <translation>リダイレクトには対応していません。受信側の新しいアドレスを入力してください。</translation>
    </message>
    <message>
        <source>The receiver requires a signature or a password. Compare the secret with the one that the receiver uses, or add a user and a password to the address.</source>
        <translation>受信側が署名またはパスワードを求めています。シークレットが受信側のものと同じか確認するか、アドレスにユーザー名とパスワードを加えてください。</translation>
    </message>
    <message>
        <source>The receiver responds, but not at this address. Correct the path in the address.</source>
        <translation>受信側は応答しますが、このアドレスでは受け付けていません。アドレスのパスを修正してください。</translation>
    </message>
    <message>
        <source>The receiver was reached, but reported an error. Check its response below, and its log.</source>
        <translation>受信側に接続できましたが、問題が起きました。下の応答と受信側のログを確認してください。</translation>
    </message>
    <message>
        <source>The receiver must respond first and do slow work afterwards. If it already does, a firewall may be dropping the requests.</source>
        <translation>受信側は先に応答し、時間のかかる処理はその後に行う必要があります。受信側が速い場合は、ファイアウォールがリクエストを破棄しているかもしれません。</translation>
    </message>
    <message>
        <source>Check that the receiver is running, that the host and port in its address are correct, and that no firewall blocks the nodes from reaching it.</source>
        <translation>受信側が動作していること、アドレスのホストとポートが正しいこと、受信側とノードの間にファイアウォールがないことを確認してください。</translation>
    </message>
    <message>
        <source>The receiver needs a certificate for its host name, issued by a CA that the nodes trust.</source>
        <translation>受信側には、ノードが信頼する認証局が発行した、そのホスト名の証明書が必要です。</translation>
    </message>
    <message>
        <source>Choose another receiver, or allow this one with the --hook-allow option of the nodes.</source>
        <translation>別の受信側を選ぶか、ノードのオプション --hook-allow でこの受信側を許可してください。</translation>
    </message>
    <message>
        <source>Free up space on the leader&apos;s disk. See its log for details.</source>
        <translation>リーダーのノードのディスクに空きを作ってください。詳しくはそのログを見てください。</translation>
    </message>
</context>
<context>
    <name>SecretDialog</name>
    <message>
        <source>New Token</source>
        <translation>新しいトークン</translation>
    </message>
    <message>
        <source>Copy the token %1 now. It will not be shown again.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>今すぐトークン %1 をコピーしてください。二度と表示されません。</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>コピーして閉じる(&amp;C)</translation>
    </message>
    <message>
        <source>The file was not saved: %1. Try again, or copy the token.</source>
        <extracomment>%1: the reason.</extracomment>
        <translation>ファイルを保存できませんでした: %1。再試行するか、トークンをコピーしてください。</translation>
    </message>
    <message>
        <source>Only you can read the saved file. Use it with this command:</source>
        <translation>保存したファイルはあなただけが読み取れます。次のコマンドで使用してください:</translation>
    </message>
    <message>
        <source>The file has no CA, so clients must already trust the nodes.</source>
        <translation>ファイルに CA が含まれないため、クライアントがあらかじめノードを信頼している必要があります。</translation>
    </message>
    <message>
        <source>&amp;Save as Context File…</source>
        <translation>コンテキストファイルとして保存(&amp;S)…</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>Console of Nesoi, the configuration and service discovery server.</source>
        <translation>構成管理とサービスディスカバリーのサーバー Nesoi のコンソール。</translation>
    </message>
    <message>
        <source>Connects to the cluster that these nodes belong to; one is enough.</source>
        <extracomment>Help text of the option --connect.</extracomment>
        <translation>これらのノードが属するクラスターに接続します。1 つで十分です。</translation>
    </message>
    <message>
        <source>ADDRESS[,ADDRESS…]</source>
        <extracomment>Placeholder for the value of the option --connect.</extracomment>
        <translation>アドレス[,アドレス…]</translation>
    </message>
    <message>
        <source>Unexpected argument “%1”. See --help.</source>
        <extracomment>%1 is an unexpected argument on the command line.</extracomment>
        <translation>予期しない引数「%1」です。--help を参照してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::Age</name>
    <message>
        <source>just now</source>
        <translation>たった今</translation>
    </message>
    <message numerus="yes">
        <source>%n s ago</source>
        <extracomment>How long ago something happened. Keep it short: it is shown in a table column.</extracomment>
        <translation>
            <numerusform>%n 秒前</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n min ago</source>
        <translation>
            <numerusform>%n 分前</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n h ago</source>
        <translation>
            <numerusform>%n 時間前</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) ago</source>
        <translation>
            <numerusform>%n 日前</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 s</source>
        <extracomment>A duration: %1 is a number.</extracomment>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 分</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 時間</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 日</translation>
    </message>
</context>
<context>
    <name>nesoi::ApiResponse</name>
    <message>
        <source>The node responded with %1 (%2).</source>
        <extracomment>%1 is an HTTP status code, such as 503. %2 is its name in English, such as &quot;Service Unavailable&quot;.</extracomment>
        <translation>ノードが %1 (%2) を返しました。</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationList</name>
    <message>
        <source>Applications</source>
        <translation>アプリケーション</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>名前で絞り込み</translation>
    </message>
    <message>
        <source>New Application…</source>
        <translation>新しいアプリケーション…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>アプリケーション %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>No applications yet</source>
        <translation>アプリケーションはまだありません</translation>
    </message>
    <message>
        <source>An application has a name, and a configuration that its programs read and watch.</source>
        <translation>アプリケーションには名前と設定があり、設定はそのプログラムが読み取り、監視します。</translation>
    </message>
    <message>
        <source>The filter searches only names. A name must contain all the words.</source>
        <translation>名前だけを検索します。すべての語を含む名前が見つかります。</translation>
    </message>
    <message>
        <source>Reading applications…</source>
        <translation>アプリケーションを読み込み中…</translation>
    </message>
    <message>
        <source>Applications appear as soon as a node can be reached.</source>
        <translation>ノードが応答すると、アプリケーションが表示されます。</translation>
    </message>
    <message>
        <source>Only Failing</source>
        <translation>失敗のみ</translation>
    </message>
    <message>
        <source>No application is known to be failing</source>
        <translation>失敗しているアプリケーションは確認されていません</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationModel</name>
    <message>
        <source>Name</source>
        <extracomment>Title of a column: the name of an application.</extracomment>
        <translation>名前</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when it was last changed.</extracomment>
        <translation>更新</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>インスタンス</translation>
    </message>
    <message>
        <source>How many instances serve with the application.</source>
        <translation>このアプリケーションで稼働中のインスタンスの数です。</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>形式</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationsPage</name>
    <message>
        <source>Applications</source>
        <translation>アプリケーション</translation>
    </message>
    <message>
        <source>&amp;New Application…</source>
        <translation>新しいアプリケーション(&amp;N)…</translation>
    </message>
    <message>
        <source>Show Its &amp;Web-hooks</source>
        <translation>Web フックを表示(&amp;W)</translation>
    </message>
    <message>
        <source>No application selected</source>
        <translation>アプリケーションが選択されていません</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>リストから選ぶと、表示と編集ができます。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s) selected</source>
        <translation>
            <numerusform>アプリケーション %Ln 件を選択中</numerusform>
        </translation>
    </message>
    <message>
        <source>New &amp;Token for This Application…</source>
        <translation>このアプリケーションの新しいトークン(&amp;T)…</translation>
    </message>
    <message>
        <source>Delete Schema…</source>
        <translation>スキーマを削除…</translation>
    </message>
</context>
<context>
    <name>nesoi::BannerView</name>
    <message>
        <source>Note</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>お知らせ</translation>
    </message>
    <message>
        <source>Done</source>
        <extracomment>Read out by screen readers before a message about a success.</extracomment>
        <translation>完了</translation>
    </message>
    <message>
        <source>Warning</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>警告</translation>
    </message>
    <message>
        <source>Error</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>エラー</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>Read out by screen readers. %1 is a word such as &quot;Error&quot;, %2 the message.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Dismiss (Esc)</source>
        <extracomment>Tool tip of the button that closes a message.</extracomment>
        <translation>閉じる (Esc)</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>閉じる</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more message(s)</source>
        <extracomment>Button in a message: shows the next of the hidden ones.</extracomment>
        <translation>
            <numerusform>ほか %Ln 件のメッセージ</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSearchBar</name>
    <message>
        <source>Time range</source>
        <translation>期間</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>全期間</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>今日</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>昨日</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>過去 7 日間</translation>
    </message>
    <message>
        <source>Start of the time range</source>
        <translation>期間の開始</translation>
    </message>
    <message>
        <source>End of the time range</source>
        <translation>期間の終了</translation>
    </message>
    <message>
        <source>Filter by any word, or like this: %1</source>
        <extracomment>%1: an example of a filter.</extracomment>
        <translation>任意の語、または次の形式で絞り込み: %1</translation>
    </message>
    <message>
        <source>Filter by path, author, key or reason</source>
        <translation>パス、変更者、キー、理由で絞り込み</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSet</name>
    <message>
        <source>Order of the keys</source>
        <translation>キーの順序</translation>
    </message>
    <message>
        <source>Order in %1</source>
        <translation>%1 内の順序</translation>
    </message>
    <message>
        <source>The whole resource</source>
        <translation>リソース全体</translation>
    </message>
    <message>
        <source>File</source>
        <translation>ファイル</translation>
    </message>
    <message>
        <source>This choice makes line %L1 of the file invalid. Choose the changes around that line together.</source>
        <translation>この選択では、ファイルの %L1 行目が無効になります。前後の変更をまとめて選んでください。</translation>
    </message>
    <message>
        <source>This choice is not valid: %1</source>
        <translation>この選択は無効です: %1</translation>
    </message>
    <message>
        <source>Line %L1</source>
        <translation>%L1 行目</translation>
    </message>
    <message>
        <source>%1 (differs from the file)</source>
        <extracomment>%1: a key such as &quot;config.pool.max&quot;.</extracomment>
        <translation>%1 (ファイルと不一致)</translation>
    </message>
    <message>
        <source>This choice makes the file invalid. Choose adjacent changes together.</source>
        <translation>この選択では、ファイルが無効になります。隣り合う変更をまとめて選んでください。</translation>
    </message>
    <message>
        <source>The format of the file cannot hold the chosen value of “%1”. Leave out that change, or choose the change of the file, too.</source>
        <translation>ファイルの形式では「%1」の選択した値を表せません。その変更を除くか、ファイルの変更も選んでください。</translation>
    </message>
    <message>
        <source>This choice has a character that the file&apos;s encoding, Latin-1, cannot represent. Leave out that change, or choose the change of the encoding, too.</source>
        <translation>この選択には、ファイルの文字コード Latin-1 にない文字が含まれています。その変更を除くか、文字コードの変更も選んでください。</translation>
    </message>
    <message>
        <source>The file sets “%1” several times, so it is not clear which line to change. Leave out that change, and edit the file.</source>
        <translation>ファイルで「%1」が複数回設定されているため、どの行を変更するか決められません。その変更を除き、ファイルを編集してください。</translation>
    </message>
    <message>
        <source>A YAML anchor shares the value of “%1” with other keys. Choose their changes together.</source>
        <translation>YAML のアンカーにより、「%1」の値は他のキーと共有されています。それらの変更をまとめて選んでください。</translation>
    </message>
    <message>
        <source>This choice adds or removes only a part of a document of the file. Choose the changes around its line “---” together.</source>
        <translation>この選択では、ファイル内のドキュメントの一部だけが追加または削除されます。「---」の行の前後の変更をまとめて選んでください。</translation>
    </message>
    <message>
        <source>The layout of the file leaves no place for the chosen value of “%1”. Choose all changes of the file, or edit it.</source>
        <translation>ファイルのレイアウト上、「%1」の選択した値を書き込めません。ファイルの変更をすべて選ぶか、ファイルを編集してください。</translation>
    </message>
    <message>
        <source>Comments, order and layout</source>
        <extracomment>A change of a file that changes no value.</extracomment>
        <translation>コメント、順序、レイアウト</translation>
    </message>
    <message>
        <source>Create the resource</source>
        <translation>リソースを作成</translation>
    </message>
    <message>
        <source>All patches</source>
        <translation>すべてのパッチ</translation>
    </message>
    <message>
        <source>Patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>%1 向けのパッチ</translation>
    </message>
    <message>
        <source>%1 (patch for %2)</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. %2: name of a host or a label.</extracomment>
        <translation>%1 (%2 向けのパッチ)</translation>
    </message>
    <message>
        <source>Versions of secrets</source>
        <translation>シークレットのバージョン</translation>
    </message>
    <message>
        <source>%1 (not in the configuration)</source>
        <extracomment>A key that is in the document of an application, but not in its configuration.</extracomment>
        <translation>%1 (設定の外)</translation>
    </message>
    <message>
        <source>Spelling of the patches</source>
        <translation>パッチの表記</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeView</name>
    <message>
        <source>secret</source>
        <extracomment>A note on a change: it has a password or a key.</extracomment>
        <translation>シークレット</translation>
    </message>
    <message>
        <source>for some hosts</source>
        <extracomment>A note on a change: it only applies to certain hosts.</extracomment>
        <translation>一部のホスト向け</translation>
    </message>
    <message>
        <source>List of changes</source>
        <translation>変更の一覧</translation>
    </message>
    <message>
        <source>Choose &amp;All Changes</source>
        <translation>すべての変更を選択(&amp;A)</translation>
    </message>
    <message>
        <source>Choose &amp;No Change</source>
        <translation>すべての選択を解除(&amp;N)</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes are chosen.</source>
        <translation>%L2 件中 %L1 件の変更を選択しています。</translation>
    </message>
    <message>
        <source>left out before</source>
        <extracomment>A note on a change: the user has cleared its checkbox in an earlier review.</extracomment>
        <translation>前回は除外</translation>
    </message>
    <message>
        <source>Key</source>
        <extracomment>Title of a column with the keys of a configuration.</extracomment>
        <translation>キー</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangesPage</name>
    <message>
        <source>Then</source>
        <translation>当時</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>現在</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>変更</translation>
    </message>
    <message>
        <source>&amp;Compare With Now…</source>
        <extracomment>Button: asks for an earlier point in time.</extracomment>
        <translation>現在と比較(&amp;C)…</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差分</translation>
    </message>
    <message>
        <source>What this change did</source>
        <translation>この変更の内容</translation>
    </message>
    <message>
        <source>What is different now</source>
        <translation>現在との違い</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges a change that was lost with the current version.</extracomment>
        <translation>マージ(&amp;M)…</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Brings an old version back.</extracomment>
        <translation>復元(&amp;R)…</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>エクスポート</translation>
    </message>
    <message>
        <source>JSON Lines (*.jsonl)</source>
        <extracomment>Kinds of files. &quot;JSON Lines&quot; is the name of a format.</extracomment>
        <translation>JSON Lines (*.jsonl)</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>テキスト (*.txt)</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 に書き込めませんでした</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) were exported</source>
        <translation>
            <numerusform>%Ln 件の変更をエクスポートしました</numerusform>
        </translation>
    </message>
    <message>
        <source>The list is paused and does not show new changes.</source>
        <translation>リストは一時停止中で、新しい変更は表示されません。</translation>
    </message>
    <message>
        <source>Who changed what. Select two versions of a resource to compare them, or several changes to undo them.</source>
        <translation>誰が何を変更したか。同じリソースの 2 つのバージョンを選ぶと比較でき、複数の変更を選ぶと元に戻せます。</translation>
    </message>
    <message>
        <source>Con&amp;tinue</source>
        <extracomment>Button: the list no longer follows changes.</extracomment>
        <translation>再開(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>一時停止(&amp;P)</translation>
    </message>
    <message>
        <source>Restores this version. Shows the difference before anything is sent.</source>
        <translation>このバージョンに戻します。送信前に差分を表示します。</translation>
    </message>
    <message>
        <source>&amp;Undo…</source>
        <extracomment>Undoes the selected changes.</extracomment>
        <translation>元に戻す(&amp;U)…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>エクスポート(&amp;X)…</translation>
    </message>
    <message>
        <source>Some selected changes will not be undone, because later changes to the same resource are not selected.</source>
        <translation>同じリソースのより新しい変更が選択されていないため、選択した変更の一部は元に戻されません。</translation>
    </message>
    <message>
        <source>Writes the listed changes to a file, including older ones</source>
        <translation>一覧の変更を、古いものも含めてファイルに書き出します</translation>
    </message>
    <message>
        <source>&amp;Load All</source>
        <extracomment>Button: reads the whole history.</extracomment>
        <translation>すべて読み込む(&amp;L)</translation>
    </message>
    <message>
        <source>Show h&amp;osts</source>
        <translation>ホストを表示(&amp;O)</translation>
    </message>
    <message>
        <source>Each instance updates its host record when it gets a new configuration</source>
        <translation>各インスタンスは、新しい設定を受け取ると自身のホストを変更します</translation>
    </message>
    <message>
        <source>State at</source>
        <extracomment>Label before a date and a time.</extracomment>
        <translation>比較する時点</translation>
    </message>
    <message>
        <source>The history no longer has that change</source>
        <translation>その変更は履歴に残っていません</translation>
    </message>
    <message>
        <source>Compare an earlier state with now</source>
        <translation>過去の状態を現在と比較</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比較</translation>
    </message>
    <message>
        <source>Lists what was different at an earlier time, and lets you restore it</source>
        <translation>過去の時点での違いを一覧表示し、復元できます</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) selected</source>
        <translation>
            <numerusform>%Ln 件の変更を選択中</numerusform>
        </translation>
    </message>
    <message>
        <source>A change on another node has overwritten this one.</source>
        <translation>この変更は別のノードでの変更に上書きされました。</translation>
    </message>
    <message>
        <source>Apply &amp;Again…</source>
        <extracomment>Button: repeats a change that another one has overwritten.</extracomment>
        <translation>再適用(&amp;A)…</translation>
    </message>
    <message>
        <source>Undoes the selected changes, and keeps the later ones. Shows the differences before anything is sent.</source>
        <translation>選択した変更を元に戻し、後の変更は残します。送信前に差分を表示します。</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterClient</name>
    <message>
        <source>Cannot reach any node of the cluster.</source>
        <translation>クラスターのどのノードにも接続できません。</translation>
    </message>
    <message>
        <source>%1 responds, but it is not a Nesoi node.</source>
        <translation>%1 は応答していますが、Nesoi のノードではありません。</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster, “%2”.</source>
        <translation>%1 は別のクラスター「%2」のノードです。</translation>
    </message>
    <message>
        <source>No address of a node is known.</source>
        <translation>ノードのアドレスがわかりません。</translation>
    </message>
    <message>
        <source>The connection to the node was lost before it responded.</source>
        <translation>応答の前にノードとの接続が切れました。</translation>
    </message>
    <message>
        <source>Nothing was sent, because the connection is read-only.</source>
        <translation>接続が読み取り専用のため、何も送信されませんでした。</translation>
    </message>
    <message>
        <source>%1 is cut off from the majority of its cluster.</source>
        <extracomment>%1 is the address of a node, which cannot reach more than half of the members.</extracomment>
        <translation>%1 はクラスターの過半数から切り離されています。</translation>
    </message>
    <message>
        <source>%1 may have outdated data.</source>
        <extracomment>%1 is the address of a node.</extracomment>
        <translation>%1 のデータは古い可能性があります。</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterMap</name>
    <message>
        <source>Map of the cluster</source>
        <translation>クラスターの地図</translation>
    </message>
    <message>
        <source>Offline. This was the state %1 ago.</source>
        <extracomment>%1 is a duration, such as &quot;3 minutes&quot;</extracomment>
        <translation>オフライン。%1 前の状態です。</translation>
    </message>
    <message>
        <source>The table below lists the same nodes.</source>
        <translation>下の表に同じノードが表示されます。</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <extracomment>Button of a map</extracomment>
        <translation>拡大</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <extracomment>Button of a map</extracomment>
        <translation>縮小</translation>
    </message>
    <message>
        <source>Show all nodes</source>
        <extracomment>Button of a map</extracomment>
        <translation>すべてのノードを表示</translation>
    </message>
</context>
<context>
    <name>nesoi::CommandPalette</name>
    <message>
        <source>Command palette</source>
        <translation>コマンドパレット</translation>
    </message>
    <message>
        <source>Find an application, a service, a command…</source>
        <translation>アプリケーション、サービス、コマンドを検索…</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>検索</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>検索結果</translation>
    </message>
    <message>
        <source>No matches. Try fewer letters.</source>
        <extracomment>Shown in the command palette if no command and no resource matches the text.</extracomment>
        <translation>一致するものがありません。文字を減らしてみてください。</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareDialog</name>
    <message>
        <source>Differences: %1 of %2 are shown. Equal: %3.</source>
        <translation>差分: %1 / %2 を表示。同じもの: %3。</translation>
    </message>
    <message>
        <source>Comparing…</source>
        <translation>比較中…</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>%1 に接続中…</translation>
    </message>
    <message>
        <source>only in %1</source>
        <extracomment>A resource exists only there. %1: name of a cluster or a file, or a time.</extracomment>
        <translation>%1 のみ</translation>
    </message>
    <message>
        <source>different</source>
        <extracomment>A resource exists in two clusters, but with different contents.</extracomment>
        <translation>相違あり</translation>
    </message>
    <message>
        <source>All differences</source>
        <translation>すべての差分</translation>
    </message>
    <message>
        <source>Copy to %1</source>
        <extracomment>Title of a dialog. %1: name of a cluster.</extracomment>
        <translation>%1 にコピー</translation>
    </message>
    <message>
        <source>Compare %1 With %2</source>
        <extracomment>Title of a dialog. Both are names of clusters or files, or times.</extracomment>
        <translation>%1 と %2 の比較</translation>
    </message>
    <message>
        <source>Which differences are shown</source>
        <translation>表示する差分</translation>
    </message>
    <message>
        <source>Filter by path</source>
        <translation>パスで絞り込み</translation>
    </message>
    <message>
        <source>&amp;Hosts</source>
        <translation>ホスト(&amp;H)</translation>
    </message>
    <message>
        <source>The hosts of two clusters always differ</source>
        <translation>2 つのクラスターのホストは常に異なります</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>リソース</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差分</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差分</translation>
    </message>
    <message>
        <source>Copy to %1…</source>
        <translation>%1 にコピー…</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>この接続は読み取り専用です</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent</source>
        <translation>送信前に差分を表示します</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>閉じる(&amp;C)</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>ファイルは不完全です: 欠けているものはフィールド「gaps」に記載されています。</translation>
    </message>
    <message>
        <source>%1 could not be read. %2</source>
        <extracomment>%1: name of a cluster or a file, or a time. %2: a sentence.</extracomment>
        <translation>%1 を読み込めませんでした。%2</translation>
    </message>
    <message>
        <source>Restore %1 to Its State at %2</source>
        <extracomment>Title of a dialog. %1: name of a cluster. %2: a time.</extracomment>
        <translation>%1 を %2 の状態に復元</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) restored in %1</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>%1 でリソース %Ln 件を復元しました</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) copied to %1</source>
        <translation>
            <numerusform>リソース %Ln 件を %1 にコピーしました</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. The “Undo” button is in the main window.</source>
        <extracomment>%1: what was done.</extracomment>
        <translation>%1。「元に戻す」ボタンはメインウィンドウにあります。</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Button: brings back the earlier versions of the selected resources.</extracomment>
        <translation>復元(&amp;R)…</translation>
    </message>
    <message>
        <source>Not compared, because you may read them on only one side: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>片側でしか読み取れないため比較していません: %1</translation>
    </message>
    <message>
        <source>%1 does not exist.</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>%1 は存在しません。</translation>
    </message>
    <message>
        <source>Differences: %L1. Schemas and web-hooks are not compared.</source>
        <translation>差分: %L1 件。スキーマと Web フックは比較されません。</translation>
    </message>
    <message>
        <source>The chosen keys were copied to %1</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>選択したキーを %1 にコピーしました</translation>
    </message>
    <message>
        <source>&amp;Try Again</source>
        <translation>再試行(&amp;T)</translation>
    </message>
    <message>
        <source>Cannot reach %1</source>
        <extracomment>%1: name of a cluster, or address of a node.</extracomment>
        <translation>%1 に接続できません</translation>
    </message>
    <message>
        <source>Nothing was compared</source>
        <translation>何も比較されませんでした</translation>
    </message>
    <message>
        <source>Schemas and web-hooks are not compared.</source>
        <translation>スキーマと Web フックは比較されません。</translation>
    </message>
    <message>
        <source>Tokens, policies, secrets and rollouts are not compared.</source>
        <translation>トークン、ポリシー、シークレット、ロールアウトは比較されません。</translation>
    </message>
    <message>
        <source>The two applications are equal</source>
        <translation>2 つのアプリケーションは同じです</translation>
    </message>
    <message>
        <source>No difference matches the filters</source>
        <translation>絞り込み条件に一致する差分はありません</translation>
    </message>
    <message>
        <source>No differences, but not everything could be compared</source>
        <translation>差分はありませんが、一部は比較できませんでした</translation>
    </message>
    <message>
        <source>Only the hosts differ</source>
        <translation>ホストだけが異なります</translation>
    </message>
    <message>
        <source>No application matches %1 or %2</source>
        <extracomment>Both are patterns for names, such as staging-*.</extracomment>
        <translation>%1 または %2 に一致するアプリケーションはありません</translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln pair(s) of applications</source>
        <translation>
            <numerusform>同じもの: アプリケーション %Ln 組</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each node</source>
        <translation>
            <numerusform>同じもの: 各ノードのリソース %Ln 件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each side</source>
        <translation>
            <numerusform>同じもの: 両側それぞれのリソース %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>名前で絞り込み</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>アプリケーション</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareWithDialog</name>
    <message>
        <source>Compare With a File</source>
        <translation>ファイルと比較</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>すべてのファイル (*)</translation>
    </message>
    <message>
        <source>Compare %1 With</source>
        <extracomment>Title of a dialog. %1: name of a cluster or an application. The user then chooses another one.</extracomment>
        <translation>%1 と比較する相手</translation>
    </message>
    <message>
        <source>&amp;Saved connection, or address of a node</source>
        <translation>保存した接続、またはノードのアドレス(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;File…</source>
        <extracomment>Button: compares the cluster with an exported file.</extracomment>
        <translation>ファイル(&amp;F)…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>&amp;Compare</source>
        <translation>比較(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Application</source>
        <translation>アプリケーション(&amp;A)</translation>
    </message>
    <message>
        <source>Each pattern must be a valid name with exactly one *.</source>
        <translation>各パターンは、* を 1 つだけ含む有効な名前にしてください。</translation>
    </message>
    <message>
        <source>The two patterns must differ.</source>
        <translation>2 つのパターンは異なる必要があります。</translation>
    </message>
    <message>
        <source>&amp;Pairs of applications in this cluster</source>
        <translation>このクラスター内のアプリケーションの組(&amp;P)</translation>
    </message>
    <message>
        <source>Pattern for the left side</source>
        <translation>左側のパターン</translation>
    </message>
    <message>
        <source>Pattern for the right side</source>
        <translation>右側のパターン</translation>
    </message>
    <message>
        <source>The * stands for the part of the name that both applications of a pair share.</source>
        <translation>* は、組になる 2 つのアプリケーションの名前の共通部分を表します。</translation>
    </message>
</context>
<context>
    <name>nesoi::Comparisons</name>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 を読み込めませんでした</translation>
    </message>
</context>
<context>
    <name>nesoi::ConfigEditor</name>
    <message>
        <source>The stored file does not match these values, which are what programs receive. To change them, first choose a format below. Doing so replaces the file.</source>
        <translation>保存されているファイルは、プログラムが受け取るこれらの値と一致しません。値を変更するには、まず下で形式を選んでください。ファイルは置き換えられます。</translation>
    </message>
    <message>
        <source>The configuration cannot be shown. Fix the error on the “Document” tab first.</source>
        <translation>設定を表示できません。先に「ドキュメント」タブを修正してください。</translation>
    </message>
    <message>
        <source>Format</source>
        <extracomment>Of a configuration, such as YAML.</extracomment>
        <translation>形式</translation>
    </message>
    <message>
        <source>With “JSON”, only the values are stored. All other formats store the text as a file, with its comments.</source>
        <translation>「JSON」では値だけが保存されます。ほかの形式では、テキストがコメントごとファイルとして保存されます。</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>設定</translation>
    </message>
    <message>
        <source>The configuration has an error. To fix it, show the file for all instances.</source>
        <translation>設定にエラーがあります。修正するには、すべてのインスタンス向けのファイルを表示してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::Connection</name>
    <message>
        <source>“%1” is not an address. Addresses look like 10.0.0.1:6553, node1:6553 or [::1]:6553.</source>
        <extracomment>%1 is the text that the user entered.</extracomment>
        <translation>「%1」はアドレスではありません。アドレスは 10.0.0.1:6553、node1:6553、[::1]:6553 のように書きます。</translation>
    </message>
    <message>
        <source>The port in “%1” must be from 1 to 65535.</source>
        <translation>「%1」のポートは 1 から 65535 までにしてください。</translation>
    </message>
    <message>
        <source>Enter the address of at least one node.</source>
        <translation>少なくとも 1 つのノードのアドレスを入力してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionBand</name>
    <message>
        <source>Read-only: the console changes nothing here</source>
        <translation>読み取り専用: コンソールはここでは何も変更しません</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionChip</name>
    <message>
        <source>Not connected</source>
        <translation>未接続</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>接続中…</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>接続済み</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>オフライン</translation>
    </message>
    <message>
        <source>Last node: %1</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>最後のノード: %1</translation>
    </message>
    <message>
        <source>Node: %1</source>
        <translation>ノード: %1</translation>
    </message>
    <message>
        <source>Click to choose another connection.</source>
        <translation>クリックすると別の接続を選べます。</translation>
    </message>
    <message>
        <source>Sign-in needed</source>
        <translation>サインインが必要</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionControl</name>
    <message>
        <source>Now connected to %1, because %2 no longer responds.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>%2 が応答しなくなったため、%1 に接続しました。</translation>
    </message>
    <message>
        <source>Now connected to %1 instead of %2.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>%2 の代わりに %1 に接続しました。</translation>
    </message>
    <message>
        <source>This node&apos;s data may be out of date, and your changes will reach the other nodes only later.</source>
        <translation>このノードのデータは古い可能性があります。変更が他のノードに届くのは後になります。</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more.</source>
        <translation>お使いのトークンはクラスターで使えなくなりました。</translation>
    </message>
    <message>
        <source>Sign in to see its data.</source>
        <translation>データを見るにはサインインしてください。</translation>
    </message>
    <message>
        <source>The node accepts only HTTPS.</source>
        <translation>このノードは HTTPS のみ受け付けます。</translation>
    </message>
    <message>
        <source>Its disk refuses writes, or it is catching up with the other nodes.</source>
        <translation>ディスクに書き込めないか、他のノードの変更を取り込んでいる途中です。</translation>
    </message>
    <message>
        <source>%1 could not be imported</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>%1 をインポートできませんでした</translation>
    </message>
    <message>
        <source>Cannot check whether the context file is for this cluster</source>
        <translation>コンテキストファイルがこのクラスター用かどうか確認できません</translation>
    </message>
    <message>
        <source>Your token has expired.</source>
        <translation>トークンの期限が切れました。</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionDialog</name>
    <message>
        <source>New connection</source>
        <extracomment>Entry in the list of connections that has no name and no address yet.</extracomment>
        <translation>新しい接続</translation>
    </message>
    <message>
        <source>Last used: %1</source>
        <translation>最終使用: %1</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>接続一覧</translation>
    </message>
    <message>
        <source>Saved connections</source>
        <translation>保存した接続</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <extracomment>Button: adds a connection.</extracomment>
        <translation>追加(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <extracomment>Button: removes a connection from the list.</extracomment>
        <translation>取り除く(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <extracomment>Name of a connection.</extracomment>
        <translation>名前(&amp;N)</translation>
    </message>
    <message>
        <source>Such as “Production”; may be empty</source>
        <translation>例: 「本番」。空でもかまいません</translation>
    </message>
    <message>
        <source>A&amp;ddresses of nodes</source>
        <translation>ノードのアドレス(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>接続(&amp;C)</translation>
    </message>
    <message>
        <source>C&amp;olour of the window</source>
        <extracomment>The colour that marks a connection.</extracomment>
        <translation>ウィンドウの色(&amp;O)</translation>
    </message>
    <message>
        <source>None</source>
        <extracomment>No colour.</extracomment>
        <translation>なし</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>赤</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>オレンジ</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>緑</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>青</translation>
    </message>
    <message>
        <source>Connect in New &amp;Window</source>
        <extracomment>Button: connects to a cluster in a new window.</extracomment>
        <translation>新しいウィンドウで接続(&amp;W)</translation>
    </message>
    <message>
        <source>Read-on&amp;ly: the console changes nothing in this cluster</source>
        <translation>読み取り専用: コンソールはこのクラスターを変更しません(&amp;E)</translation>
    </message>
    <message>
        <source>Also deletes the saved token of the connection.</source>
        <translation>この接続の保存済みトークンも削除します。</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>サインイン(&amp;I)…</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>サインアウト(&amp;G)</translation>
    </message>
    <message>
        <source>One is enough: the console saves the addresses of the other nodes, and uses them while this one is down.</source>
        <translation>1 つで十分です: コンソールはほかのノードのアドレスを保存し、このノードの停止中はそれらを使います。</translation>
    </message>
</context>
<context>
    <name>nesoi::Connector</name>
    <message>
        <source>Unknown Certificate</source>
        <translation>不明な証明書</translation>
    </message>
    <message>
        <source>This computer does not trust the certificate of the node.</source>
        <translation>このコンピューターはノードの証明書を信頼していません。</translation>
    </message>
    <message>
        <source>%1

Accept the certificate only if it has the same SHA-256 fingerprint on the node:
%2

To see the fingerprint, run this command on the node:
openssl x509 -noout -fingerprint -sha256 -in FILE</source>
        <extracomment>%1: the reason. %2: 32 numbers. The command stays as it is.</extracomment>
        <translation>%1

ノード上の SHA-256 フィンガープリントと同じ場合にのみ承認してください:
%2

ノードでは次のコマンドで表示できます:
openssl x509 -noout -fingerprint -sha256 -in FILE</translation>
    </message>
    <message>
        <source>Accept Certificate</source>
        <translation>証明書を承認</translation>
    </message>
    <message>
        <source>The provider has sent no refresh token, so you must sign in again when the ID token expires.</source>
        <translation>プロバイダーがリフレッシュトークンを送信しなかったため、ID トークンの期限が切れたら再度サインインする必要があります。</translation>
    </message>
</context>
<context>
    <name>nesoi::Console</name>
    <message>
        <source>Search for “%1” in contents</source>
        <extracomment>Entry of the command palette: searches the contents of all resources for the text that was typed.</extracomment>
        <translation>内容から「%1」を検索</translation>
    </message>
    <message>
        <source>Unsent changes will be lost if the console exits</source>
        <translation>コンソールが終了すると、未送信の変更は失われます</translation>
    </message>
    <message>
        <source>Unsent changes from an earlier session were restored</source>
        <translation>以前の起動時の未送信の変更を復元しました</translation>
    </message>
    <message>
        <source>Show</source>
        <extracomment>Button: opens the first resource that has unsent changes.</extracomment>
        <translation>表示する</translation>
    </message>
    <message numerus="yes">
        <source>Reading the cluster&apos;s data: %Ln resource(s) so far…</source>
        <extracomment>The total number of resources is not known.</extracomment>
        <translation>
            <numerusform>クラスターの内容を読み込み中: これまでにリソース %Ln 件…</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>%1 へ移動</translation>
    </message>
</context>
<context>
    <name>nesoi::ContextImport</name>
    <message>
        <source>Import a Context File</source>
        <translation>コンテキストファイルのインポート</translation>
    </message>
    <message>
        <source>The file is too large to be a context file.</source>
        <translation>コンテキストファイルとしては大きすぎます。</translation>
    </message>
    <message>
        <source>This is not a valid context file: %1. Choose the admin.context from nesoid --init, or ask your administrator for a new file.</source>
        <extracomment>%1 is an English phrase, such as &quot;it is empty&quot;. The command and the file name stay as they are.</extracomment>
        <translation>有効なコンテキストファイルではありません: %1。nesoid --init が作成した admin.context を選ぶか、管理者に新しいファイルを依頼してください。</translation>
    </message>
    <message>
        <source>The certificate in the file is damaged. Ask your administrator for a new file.</source>
        <translation>ファイル内の証明書が破損しています。管理者に新しいファイルを依頼してください。</translation>
    </message>
    <message>
        <source>The token in the file is damaged. Ask your administrator for a new file.</source>
        <translation>ファイル内のトークンが破損しています。管理者に新しいファイルを依頼してください。</translation>
    </message>
    <message numerus="yes">
        <source>The file names %Ln node(s):</source>
        <extracomment>The addresses follow.</extracomment>
        <translation>
            <numerusform>ファイルには %Ln 個のノードがあります:</numerusform>
        </translation>
    </message>
    <message>
        <source>This replaces the token and the CA of the connection “%1”.</source>
        <translation>接続「%1」のトークンと CA が置き換えられます。</translation>
    </message>
    <message>
        <source>All users of this computer can read the token in this file. Delete the file after the import.</source>
        <translation>このコンピューターのすべてのユーザーが、このファイルのトークンを読み取れます。インポート後にファイルを削除してください。</translation>
    </message>
    <message>
        <source>The file has no token, so you may have to sign in.</source>
        <translation>ファイルにトークンがないため、サインインが必要な場合があります。</translation>
    </message>
    <message>
        <source>Import and Connect</source>
        <translation>インポートして接続</translation>
    </message>
    <message>
        <source>Name of the connection, such as Production</source>
        <translation>接続の名前 (例: 本番)</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyLinkAction</name>
    <message>
        <source>The link was copied: %1</source>
        <translation>リンクをコピーしました: %1</translation>
    </message>
    <message>
        <source>Copy Link</source>
        <extracomment>Copies the address of what the console shows, for a web browser.</extracomment>
        <translation>リンクをコピー</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyPlan</name>
    <message>
        <source>Tick the keys that you want to copy. All others stay as they are.</source>
        <translation>コピーするキーを選択してください。それ以外は変更されません。</translation>
    </message>
</context>
<context>
    <name>nesoi::CreateDialog</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>「%1」はすでにあります。別の名前を選んでください。</translation>
    </message>
    <message>
        <source>It was not created. %1</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>作成されませんでした。%1</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>C&amp;reate</source>
        <extracomment>Button: creates the resource on the node.</extracomment>
        <translation>作成(&amp;R)</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>入力した内容を破棄しますか?</translation>
    </message>
    <message>
        <source>&amp;Open File…</source>
        <translation>ファイルを開く(&amp;O)…</translation>
    </message>
    <message>
        <source>It is not known whether it was created. %1 It is safe to try again.</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>作成されたかどうかは不明です。%1 再試行しても問題ありません。</translation>
    </message>
</context>
<context>
    <name>nesoi::CredentialStore</name>
    <message>
        <source>No keyring is available, so the token was saved as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>キーリングを利用できないため、トークンを平文で %1 に保存しました。</translation>
    </message>
    <message>
        <source>The token was not saved: no keyring is available, and %1 can’t be written.</source>
        <translation>トークンは保存されませんでした: キーリングを利用できず、%1 にも書き込めません。</translation>
    </message>
    <message>
        <source>The token could not be deleted from %1. Delete it there.</source>
        <translation>%1 からトークンを削除できませんでした。ファイルから直接削除してください。</translation>
    </message>
    <message>
        <source>The keyring did not delete the token. Delete the entry “%1” there.</source>
        <translation>キーリングからトークンが削除されませんでした。キーリングで項目「%1」を削除してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveriesPane</name>
    <message>
        <source>The test was received</source>
        <extracomment>Result of testing a web-hook.</extracomment>
        <translation>テストは受信されました</translation>
    </message>
    <message>
        <source>Status %1 after %2.</source>
        <extracomment>Response to a web-hook. %1 is an HTTP status, such as 200, %2 a duration, such as &quot;3 ms&quot;.</extracomment>
        <translation>ステータス %1、所要時間 %2。</translation>
    </message>
    <message>
        <source>The test was not received: %1</source>
        <extracomment>Result of testing a web-hook. %1: &quot;refused&quot;, &quot;timeout&quot;, …</extracomment>
        <translation>テストは受信されませんでした: %1</translation>
    </message>
    <message>
        <source>It took %1.</source>
        <extracomment>Duration of a delivery. %1: such as &quot;3 ms&quot;.</extracomment>
        <translation>所要時間は %1 でした。</translation>
    </message>
    <message>
        <source>Response: “%1”</source>
        <extracomment>%1: the beginning of the response to a web-hook.</extracomment>
        <translation>応答: 「%1」</translation>
    </message>
    <message>
        <source>The test may not have been sent</source>
        <translation>テストが送信されなかった可能性があります</translation>
    </message>
    <message>
        <source>Sending…</source>
        <extracomment>Button while a test is being sent to a web-hook.</extracomment>
        <translation>送信中…</translation>
    </message>
    <message>
        <source>Send a &amp;Test</source>
        <extracomment>Sends a test notification to a web-hook, to see whether the receiver accepts it.</extracomment>
        <translation>テストを送信(&amp;Y)</translation>
    </message>
    <message>
        <source>The last deliveries could not be read. %1</source>
        <translation>最近の配信を読み込めませんでした。%1</translation>
    </message>
    <message>
        <source>Reading the last deliveries…</source>
        <translation>最近の配信を読み込み中…</translation>
    </message>
    <message>
        <source>Nothing was sent recently. Send a test to see whether the receiver responds.</source>
        <translation>最近は何も送信されていません。テストを送信すると、受信側が応答するか確認できます。</translation>
    </message>
    <message>
        <source>There is no response to show.</source>
        <extracomment>The response to a web-hook has no content.</extracomment>
        <translation>表示できる応答がありません。</translation>
    </message>
    <message>
        <source>Sends a notification with the event “test” now (%1)</source>
        <translation>イベント「test」の通知を今すぐ送信します (%1)</translation>
    </message>
    <message>
        <source>Last deliveries</source>
        <translation>最近の配信</translation>
    </message>
    <message>
        <source>The receiver&apos;s response</source>
        <translation>受信側の応答</translation>
    </message>
    <message>
        <source>The node&apos;s response is not a list of deliveries.</source>
        <translation>ノードの応答は配信の一覧ではありません。</translation>
    </message>
    <message>
        <source>The node&apos;s response does not describe a delivery.</source>
        <translation>ノードの応答は配信ではありません。</translation>
    </message>
    <message numerus="yes">
        <source>Nodes keep only the last %Ln attempt(s).</source>
        <translation>
            <numerusform>ノードは直近 %Ln 回の試行だけを保持します。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryFields</name>
    <message>
        <source>Roll out step by step</source>
        <translation>段階的にロールアウト</translation>
    </message>
    <message>
        <source>Allow an untested change</source>
        <translation>未検証の変更を許可</translation>
    </message>
    <message>
        <source>Emergency: bypass the policy</source>
        <translation>緊急: ポリシーを迂回</translation>
    </message>
    <message>
        <source>Canary instances get the change first. If an instance fails, the cluster rolls the change back.</source>
        <translation>まずカナリアインスタンスに変更を適用します。1 つでも失敗すると、クラスターが変更をロールバックします。</translation>
    </message>
    <message>
        <source>Stores the change if no instance can try it. Approvals are still required.</source>
        <translation>試せるインスタンスがない場合は変更をそのまま保存します。承認は引き続き必要です。</translation>
    </message>
    <message>
        <source>Only for administrators, and for those that the policy names.</source>
        <translation>管理者と、ポリシーで指定された人だけが使用できます。</translation>
    </message>
    <message>
        <source>Urgent rollout</source>
        <translation>至急のロールアウト</translation>
    </message>
    <message>
        <source>Needs no approval, but keeps the canary and the rollback.</source>
        <translation>承認は不要ですが、カナリアとロールバックは維持されます。</translation>
    </message>
    <message>
        <source>Shows or hides the options of the rollout.</source>
        <translation>ロールアウトのオプションの表示と非表示を切り替えます。</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryModel</name>
    <message>
        <source>test</source>
        <extracomment>Why a web-hook was notified: a user asked for a test.</extracomment>
        <translation>テスト</translation>
    </message>
    <message>
        <source>change</source>
        <translation>変更</translation>
    </message>
    <message>
        <source>Sent</source>
        <extracomment>Title of a column: when a notification was sent to a web-hook.</extracomment>
        <translation>送信日時</translation>
    </message>
    <message>
        <source>Outcome</source>
        <extracomment>Title of a column: whether a notification was received, and if not, why.</extracomment>
        <translation>結果</translation>
    </message>
    <message>
        <source>Status</source>
        <extracomment>Title of a column: the HTTP status code of the receiver&apos;s response, such as 200.</extracomment>
        <translation>ステータス</translation>
    </message>
    <message>
        <source>Duration</source>
        <extracomment>Title of a column: how long a delivery took.</extracomment>
        <translation>所要時間</translation>
    </message>
    <message>
        <source>Cause</source>
        <extracomment>Title of a column: why a web-hook was notified: &quot;change&quot; or &quot;test&quot;.</extracomment>
        <translation>理由</translation>
    </message>
    <message>
        <source>received</source>
        <extracomment>Outcome of a delivery to a web-hook.</extracomment>
        <translation>受信</translation>
    </message>
    <message>
        <source>refused</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver responded, but with an error status.</extracomment>
        <translation>拒否</translation>
    </message>
    <message>
        <source>timeout</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver did not respond in time.</extracomment>
        <translation>タイムアウト</translation>
    </message>
    <message>
        <source>unreachable</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver could not be reached.</extracomment>
        <translation>接続不可</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <extracomment>Outcome of a delivery to a web-hook: the TLS handshake failed, or the certificate is not trusted.</extracomment>
        <translation>TLS エラー</translation>
    </message>
    <message>
        <source>forbidden</source>
        <extracomment>Outcome of a delivery to a web-hook: the settings of the nodes do not allow this address.</extracomment>
        <translation>送信禁止</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <extracomment>A number of milliseconds.</extracomment>
        <translation>%1 ミリ秒</translation>
    </message>
    <message>
        <source>%1 s</source>
        <extracomment>A number of seconds.</extracomment>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>The receiver responded with status %1.</source>
        <extracomment>%1: an HTTP status, such as 503.</extracomment>
        <translation>受信側はステータス %1 で応答しました。</translation>
    </message>
    <message>
        <source>The receiver did not respond within %1.</source>
        <extracomment>%1: a duration, such as &quot;10.0 s&quot;.</extracomment>
        <translation>受信側は %1以内に応答しませんでした。</translation>
    </message>
</context>
<context>
    <name>nesoi::Dialog</name>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
</context>
<context>
    <name>nesoi::DiffView</name>
    <message>
        <source>&amp;Next Change</source>
        <translation>次の変更(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Previous Change</source>
        <translation>前の変更(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Side by Side</source>
        <extracomment>Shows the texts before and after a change next to each other, instead of one below the other.</extracomment>
        <translation>左右に並べる(&amp;S)</translation>
    </message>
    <message>
        <source>Before</source>
        <extracomment>Title of the text before a change.</extracomment>
        <translation>変更前</translation>
    </message>
    <message>
        <source>After</source>
        <extracomment>Title of the text after a change.</extracomment>
        <translation>変更後</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>変更</translation>
    </message>
    <message>
        <source>Nothing has changed.</source>
        <translation>変更はありません。</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) added</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n 行追加</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) removed</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n 行削除</numerusform>
        </translation>
    </message>
    <message>
        <source>No changes</source>
        <translation>変更なし</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>&quot;3 lines added, 1 line removed&quot;</extracomment>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <extracomment>The selected change in a text: &quot;Change 2 of 5&quot;.</extracomment>
        <translation>変更 %1 / %2</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>シークレットを表示</translation>
    </message>
    <message>
        <source>All lines</source>
        <extracomment>Shows the unchanged lines of a text, too.</extracomment>
        <translation>すべての行</translation>
    </message>
    <message numerus="yes">
        <source>%Ln unchanged line(s)</source>
        <translation>
            <numerusform>変更のない %Ln 行</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentEditor</name>
    <message>
        <source>Form</source>
        <extracomment>Tab: shows a resource as a form. The other tab shows its JSON text.</extracomment>
        <translation>フォーム</translation>
    </message>
    <message>
        <source>Text</source>
        <extracomment>Tab: shows the JSON text of a resource. The other tab shows it as a form.</extracomment>
        <translation>テキスト</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Tab: shows the configuration file of an application.</extracomment>
        <translation>設定</translation>
    </message>
    <message>
        <source>Document</source>
        <extracomment>Tab: shows all of an application as JSON.</extracomment>
        <translation>ドキュメント</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>シークレットを表示</translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentsPage</name>
    <message>
        <source>De&amp;lete…</source>
        <translation>削除(&amp;L)…</translation>
    </message>
</context>
<context>
    <name>nesoi::EditMenu</name>
    <message>
        <source>&amp;Undo</source>
        <translation>元に戻す(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>やり直す(&amp;R)</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>切り取り(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>コピー(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>貼り付け(&amp;P)</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>すべて選択(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>編集(&amp;E)</translation>
    </message>
</context>
<context>
    <name>nesoi::EditSession</name>
    <message>
        <source>%1 was not saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 は保存されませんでした</translation>
    </message>
    <message>
        <source>Show it</source>
        <extracomment>Button: shows the resource that could not be saved.</extracomment>
        <translation>表示する</translation>
    </message>
    <message>
        <source>What was changed elsewhere in %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>別の場所で %1 に加えられた変更</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>閉じる(&amp;C)</translation>
    </message>
    <message>
        <source>When you started editing</source>
        <extracomment>Title of the version that the user began to edit.</extracomment>
        <translation>編集開始時</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Title of the version that is stored on the server.</extracomment>
        <translation>現在</translation>
    </message>
    <message>
        <source>It is not known whether %1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 が保存されたかどうかは不明です</translation>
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
        <translation>%1、編集済み</translation>
    </message>
</context>
<context>
    <name>nesoi::EditorHints</name>
    <message>
        <source>Your text is kept. When you save, you can merge the two versions.</source>
        <translation>入力したテキストは保持されています。保存すると両方が表示され、マージできます。</translation>
    </message>
    <message>
        <source>This resource was changed elsewhere while you were editing it</source>
        <translation>編集中に、このリソースがほかで変更されました</translation>
    </message>
    <message>
        <source>Changed by %1.</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>変更者: %1。</translation>
    </message>
    <message>
        <source>Show what changed</source>
        <extracomment>Button: shows the difference between two texts.</extracomment>
        <translation>変更を表示</translation>
    </message>
    <message>
        <source>Merge…</source>
        <extracomment>Button: merges two texts.</extracomment>
        <translation>マージ…</translation>
    </message>
    <message>
        <source>Take theirs</source>
        <extracomment>Button: replaces the user&apos;s own text with the one of another user.</extracomment>
        <translation>相手の変更を採用</translation>
    </message>
    <message>
        <source>This application has no schema yet</source>
        <translation>このアプリケーションにはまだスキーマがありません</translation>
    </message>
    <message>
        <source>This schema is a proposal, based on the current configuration. After you save it, nodes refuse configurations that violate it.</source>
        <translation>これは現在の設定から作成した案です。保存すると、ノードはこれに違反する設定を拒否します。</translation>
    </message>
    <message>
        <source>This resource was deleted elsewhere</source>
        <translation>このリソースはほかで削除されました</translation>
    </message>
    <message>
        <source>Create again…</source>
        <translation>再作成…</translation>
    </message>
    <message>
        <source>You can read this resource, but not change it</source>
        <translation>このリソースは読み取れますが、変更はできません</translation>
    </message>
    <message>
        <source>This connection is read-only. To change that, open File → Connections.</source>
        <translation>この接続は読み取り専用です。変更するには、ファイル → 接続 を開いてください。</translation>
    </message>
    <message>
        <source>Your token “%1” has no write permission on %2. Ask an administrator to grant it.</source>
        <extracomment>%1: name of a token, %2: path of a resource.</extracomment>
        <translation>トークン「%1」には %2 を書き込む権限がありません。管理者に依頼してください。</translation>
    </message>
    <message>
        <source>This resource could not be read</source>
        <translation>このリソースを読み込めませんでした</translation>
    </message>
    <message>
        <source>It is not known whether your changes were saved</source>
        <translation>変更が保存されたかどうかは不明です</translation>
    </message>
    <message>
        <source>Your changes were not saved</source>
        <translation>変更は保存されませんでした</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>再試行</translation>
    </message>
    <message>
        <source>You can create it again with the text that you see here.</source>
        <translation>ここに表示されているテキストで再作成できます。</translation>
    </message>
    <message>
        <source>This resource does not exist yet. Save it to create it.</source>
        <translation>このリソースはまだ存在しません。保存すると作成されます。</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportDocument</name>
    <message>
        <source>This is not a Nesoi export file.</source>
        <translation>Nesoi がエクスポートしたファイルではありません。</translation>
    </message>
    <message>
        <source>The file has format version %1, which this console does not support.</source>
        <translation>このファイルの形式のバージョン %1 に、このコンソールは対応していません。</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportJob</name>
    <message>
        <source>The connection has changed.</source>
        <translation>接続が変わりました。</translation>
    </message>
</context>
<context>
    <name>nesoi::FileExchange</name>
    <message>
        <source>Export</source>
        <translation>エクスポート</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kind of file.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>インポート</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>すべてのファイル (*)</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>エクスポート中…</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>Progress</comment>
        <extracomment>Progress: how many of how many resources.</extracomment>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>Nothing was exported</source>
        <translation>何もエクスポートされませんでした</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 に書き込めませんでした</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) were exported</source>
        <translation>
            <numerusform>%Ln 件のリソースをエクスポートしました</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 を読み込めませんでした</translation>
    </message>
    <message>
        <source>The file is too large to be a Nesoi export.</source>
        <translation>Nesoi のエクスポートにしては大きすぎます。</translation>
    </message>
    <message>
        <source>Import %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 のインポート</translation>
    </message>
    <message>
        <source>%1 omits resources that were deleted during the export, or that your token does not have permission to read: %2</source>
        <extracomment>%1: name of a file. %2: a list of paths.</extracomment>
        <translation>%1 には、途中で削除されたものや、お使いのトークンで読み取れないものは含まれていません: %2</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 を読み込み中…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) imported from %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>
            <numerusform>%1 からリソース %Ln 件をインポートしました</numerusform>
        </translation>
    </message>
    <message>
        <source>This is a context file. Choose “Import a Context File” in the File menu.</source>
        <translation>これはコンテキストファイルです。ファイルメニューの「コンテキストファイルをインポート」を選んでください。</translation>
    </message>
    <message>
        <source>This is a folder. Store it with “nesoi put /app/NAME/config FOLDER”. You can then edit its files here.</source>
        <translation>これはフォルダーです。「nesoi put /app/NAME/config FOLDER」で保存してください。その後、ここでファイルを編集できます。</translation>
    </message>
</context>
<context>
    <name>nesoi::FindBar</name>
    <message>
        <source>Find</source>
        <translation>検索</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>検索する文字列</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>大文字と小文字を区別(&amp;C)</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <extracomment>Tooltip of a button that goes to the previous match of a search.</extracomment>
        <translation>前の箇所 (Shift+F3)</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>前の箇所</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <extracomment>Tooltip of a button that goes to the next match of a search.</extracomment>
        <translation>次の箇所 (F3)</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>次の箇所</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>閉じる (Esc)</translation>
    </message>
    <message>
        <source>Close the search</source>
        <translation>検索を閉じる</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>見つかりません</translation>
    </message>
    <message>
        <source>More than %1</source>
        <extracomment>%1 is a large number of matches of a search. There are more.</extracomment>
        <translation>%1 より多い</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <extracomment>Which match of a search is selected: &quot;3 of 12&quot;.</extracomment>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>置き換え後の文字列</translation>
    </message>
    <message>
        <source>Replace</source>
        <extracomment>Button: replaces the selected match of a search.</extracomment>
        <translation>置き換え</translation>
    </message>
    <message>
        <source>Replace All</source>
        <translation>すべて置き換え</translation>
    </message>
    <message numerus="yes">
        <source>%Ln replaced</source>
        <extracomment>How many matches of a search were replaced.</extracomment>
        <translation>
            <numerusform>%Ln 件を置き換えました</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::FirstSteps</name>
    <message>
        <source>Store a configuration</source>
        <translation>設定を保存する</translation>
    </message>
    <message>
        <source>Drop a configuration file on this window, or choose one.</source>
        <translation>設定ファイルをこのウィンドウにドロップするか、選択してください。</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>ファイルを選択…</translation>
    </message>
    <message>
        <source>Register a service</source>
        <translation>サービスを登録する</translation>
    </message>
    <message>
        <source>Add its first host here, or let your program register itself.</source>
        <translation>ここで最初のホストを追加するか、プログラム自身に登録させます。</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>新しいサービス…</translation>
    </message>
    <message>
        <source>Import existing data</source>
        <translation>既存のデータをインポートする</translation>
    </message>
    <message>
        <source>Bring in an export of another Nesoi cluster.</source>
        <translation>別の Nesoi クラスターのエクスポートを取り込みます。</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>インポート…</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>コマンドをコピーしました。</translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation>コマンドをコピー</translation>
    </message>
</context>
<context>
    <name>nesoi::FolderEditor</name>
    <message>
        <source>Files</source>
        <translation>ファイル一覧</translation>
    </message>
    <message>
        <source>Add File…</source>
        <translation>ファイルを追加…</translation>
    </message>
    <message>
        <source>Rename File…</source>
        <translation>ファイル名を変更…</translation>
    </message>
    <message>
        <source>Remove File</source>
        <translation>ファイルを削除</translation>
    </message>
    <message>
        <source>%1 •</source>
        <translation>%1 •</translation>
    </message>
    <message>
        <source>%1, edited</source>
        <translation>%1、編集済み</translation>
    </message>
    <message>
        <source>New File</source>
        <translation>新しいファイル</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>%1 の名前の変更</translation>
    </message>
    <message>
        <source>The path in the folder, such as sites/shop.conf</source>
        <translation>フォルダー内のパス (例: sites/shop.conf)</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>OK</translation>
    </message>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <translation>「%1」はすでにあります。別の名前を選んでください。</translation>
    </message>
</context>
<context>
    <name>nesoi::HandOverDialog</name>
    <message>
        <source>Hand over the vote of %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>%1 の投票権を引き継ぎますか?</translation>
    </message>
    <message>
        <source>New voter</source>
        <translation>新しい投票ノード</translation>
    </message>
    <message>
        <source>The other voters keep their votes. Checking that they are running takes a few seconds.</source>
        <translation>他の投票ノードの投票権は変わりません。稼働の確認に数秒かかります。</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote</source>
        <translation>投票権を引き継ぐ(&amp;H)</translation>
    </message>
    <message>
        <source>All running nodes have a vote already. Add a node first.</source>
        <translation>稼働中のノードはすべて投票権を持っています。先にノードを追加してください。</translation>
    </message>
    <message>
        <source>The voters have changed meanwhile. Close this dialog, and check them.</source>
        <translation>その間に投票ノードが変更されました。このダイアログを閉じて確認してください。</translation>
    </message>
    <message>
        <source>Nothing was changed, because %1 is silent. Check that it is running.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>%1 から応答がないため、何も変更されませんでした。稼働しているか確認してください。</translation>
    </message>
    <message>
        <source>The handover has begun. It is complete once no outgoing voter is listed.</source>
        <translation>引き継ぎを開始しました。退任予定の投票ノードが表示されなくなれば完了です。</translation>
    </message>
</context>
<context>
    <name>nesoi::HitModel</name>
    <message>
        <source>Names, tokens and the values that come from a file are not replaced here.</source>
        <translation>名前、トークン、ファイル由来の値は、ここでは置き換えられません。</translation>
    </message>
</context>
<context>
    <name>nesoi::HookForm</name>
    <message>
        <source>Address of the receiver</source>
        <translation>受信側のアドレス</translation>
    </message>
    <message>
        <source>Nesoi sends a request to this URL after each change.</source>
        <translation>変更のたびに、Nesoi がこの Web アドレスにリクエストを送信します。</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>シークレット</translation>
    </message>
    <message>
        <source>The receiver uses the secret to verify that a notification comes from Nesoi. Copy a new secret before you save: it will not be shown again.</source>
        <translation>受信側は、通知が Nesoi からのものかをこれで確認します。新しいシークレットは保存する前にコピーしてください: 二度と表示されません。</translation>
    </message>
    <message>
        <source>Also notify on heartbeats</source>
        <extracomment>Check box of a web-hook. Heartbeats are repeated registrations of a host that change nothing.</extracomment>
        <translation>ハートビートも通知する</translation>
    </message>
    <message>
        <source>Hosts that send heartbeats cause a notification every few seconds.</source>
        <translation>ハートビートを送信するホストがあると、数秒ごとに通知が送信されます。</translation>
    </message>
    <message>
        <source>A program</source>
        <extracomment>The receiver of a web-hook is a program, and not a chat service such as Slack.</extracomment>
        <translation>プログラム</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>受信側</translation>
    </message>
    <message>
        <source>A chat service gets human-readable messages. Its address is a secret, so only the beginning is shown after you save.</source>
        <translation>チャットには人向けのメッセージが届きます。アドレスはシークレットなので、以後は先頭部分だけが表示されます。</translation>
    </message>
    <message>
        <source>End each message with a link to the web page</source>
        <extracomment>Check box of a web-hook for a chat.</extracomment>
        <translation>各メッセージの末尾に Web ページへのリンクを付ける</translation>
    </message>
    <message>
        <source>The nodes need the option --public-url for this.</source>
        <translation>これにはノードにオプション --public-url が必要です。</translation>
    </message>
</context>
<context>
    <name>nesoi::HookList</name>
    <message>
        <source>Web-hooks</source>
        <translation>Web フック</translation>
    </message>
    <message>
        <source>Filter by watched resource, name or endpoint</source>
        <translation>監視対象、名前、エンドポイントで絞り込み</translation>
    </message>
    <message>
        <source>New Web-hook…</source>
        <translation>新しい Web フック…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s)</source>
        <translation>
            <numerusform>Web フック %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>No web-hooks yet</source>
        <translation>Web フックはまだありません</translation>
    </message>
    <message>
        <source>A web-hook watches an application or a service. Whenever that changes, Nesoi sends a request to a URL that you choose.</source>
        <translation>Web フックはアプリケーションまたはサービスを監視します: 変更のたびに、Nesoi が指定の URL にリクエストを送信します。</translation>
    </message>
    <message>
        <source>The filter searches watched resources, names and endpoints. A web-hook must contain all the words.</source>
        <translation>監視対象、名前、エンドポイントを検索します。すべての語を含む Web フックが見つかります。</translation>
    </message>
    <message>
        <source>Reading web-hooks…</source>
        <translation>Web フックを読み込み中…</translation>
    </message>
    <message>
        <source>Web-hooks appear as soon as a node can be reached.</source>
        <translation>ノードが応答すると、Web フックが表示されます。</translation>
    </message>
    <message>
        <source>No web-hook watches %1</source>
        <translation>%1 を監視する Web フックはありません</translation>
    </message>
    <message>
        <source>Create one, and Nesoi sends a request to a URL of your choice after every change.</source>
        <translation>作成すると、変更のたびに Nesoi が指定の URL にリクエストを送信します。</translation>
    </message>
    <message>
        <source>All</source>
        <extracomment>Filter: all web-hooks.</extracomment>
        <translation>すべて</translation>
    </message>
    <message>
        <source>Show the web-hooks of all applications and services</source>
        <translation>すべてのアプリケーションとサービスの Web フックを表示</translation>
    </message>
    <message>
        <source>Only for %1</source>
        <extracomment>Filter: only web-hooks that watch %1 (&quot;/app/shop&quot;).</extracomment>
        <translation>%1 のみ</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>Filter: web-hooks whose last deliveries have failed. %1: their number.</extracomment>
        <translation>失敗</translation>
    </message>
    <message>
        <source>Failing (%1)</source>
        <translation>失敗 (%1)</translation>
    </message>
    <message>
        <source>No web-hook is failing</source>
        <translation>失敗している Web フックはありません</translation>
    </message>
    <message>
        <source>All receivers accept their notifications.</source>
        <translation>すべての受信側が通知を受け取っています。</translation>
    </message>
    <message>
        <source>No web-hook is known to be failing</source>
        <translation>失敗している Web フックは確認されていません</translation>
    </message>
</context>
<context>
    <name>nesoi::HookModel</name>
    <message>
        <source>idle</source>
        <extracomment>State of a web-hook: no notification was sent to it yet.</extracomment>
        <translation>待機</translation>
    </message>
    <message>
        <source>healthy</source>
        <extracomment>State of a web-hook: the last notification was received.</extracomment>
        <translation>正常</translation>
    </message>
    <message>
        <source>retrying</source>
        <extracomment>State of a web-hook: the last delivery failed and will be repeated.</extracomment>
        <translation>再試行中</translation>
    </message>
    <message>
        <source>failing</source>
        <extracomment>State of a web-hook: deliveries failed for too long, and have stopped.</extracomment>
        <translation>失敗</translation>
    </message>
    <message>
        <source>Last response: %1.</source>
        <extracomment>Result of the last delivery to a web-hook: %1 is an HTTP status code, such as 503, or a word such as &quot;timeout&quot;.</extracomment>
        <translation>最後の応答: %1。</translation>
    </message>
    <message>
        <source>Next attempt: %1.</source>
        <extracomment>When a delivery to a web-hook will be repeated: %1 is a date and time.</extracomment>
        <translation>次の試行: %1。</translation>
    </message>
    <message>
        <source>Watches</source>
        <extracomment>Title of a column: the resource that a web-hook watches, &quot;/app/shop&quot;.</extracomment>
        <translation>監視対象</translation>
    </message>
    <message>
        <source>Web-hook</source>
        <extracomment>Title of a column: the name of a web-hook.</extracomment>
        <translation>Web フック</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <extracomment>Title of a column: the URL to which a web-hook&apos;s notifications are sent.</extracomment>
        <translation>エンドポイント</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: the delivery state of a web-hook, such as &quot;healthy&quot; or &quot;retrying&quot;.</extracomment>
        <translation>状態</translation>
    </message>
    <message>
        <source>Failures</source>
        <extracomment>Title of a column: how many deliveries in a row have failed.</extracomment>
        <translation>失敗回数</translation>
    </message>
    <message>
        <source>Last delivery</source>
        <extracomment>Title of a column: when the last notification was sent to a web-hook.</extracomment>
        <translation>最後の配信</translation>
    </message>
    <message>
        <source>last failed</source>
        <extracomment>State of a web-hook: the last attempt, a test, failed, and no other notification is pending.</extracomment>
        <translation>前回失敗</translation>
    </message>
</context>
<context>
    <name>nesoi::HooksPage</name>
    <message>
        <source>Web-hooks</source>
        <translation>Web フック</translation>
    </message>
    <message>
        <source>&amp;New Web-hook…</source>
        <translation>新しい Web フック(&amp;N)…</translation>
    </message>
    <message>
        <source>Show &amp;Watched Resource</source>
        <translation>監視対象を表示(&amp;W)</translation>
    </message>
    <message>
        <source>No web-hook selected</source>
        <translation>Web フックが選択されていません</translation>
    </message>
    <message>
        <source>Choose one in the list to edit it and to see its recent deliveries.</source>
        <translation>リストから選ぶと、表示と編集ができ、最近送信されたものも確認できます。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) selected</source>
        <translation>
            <numerusform>Web フック %Ln 件を選択中</numerusform>
        </translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Tab: the notifications that were sent to a web-hook.</extracomment>
        <translation>配信</translation>
    </message>
</context>
<context>
    <name>nesoi::HostForm</name>
    <message>
        <source>Name of the address</source>
        <translation>アドレスの名前</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>アドレス</translation>
    </message>
    <message>
        <source>Add Address</source>
        <translation>アドレスを追加</translation>
    </message>
    <message>
        <source>Remove this address</source>
        <translation>このアドレスを削除</translation>
    </message>
    <message>
        <source>Addresses</source>
        <extracomment>Heading of a list: where other programs reach a host.</extracomment>
        <translation>アドレス</translation>
    </message>
    <message>
        <source>Other programs find the host here. Each address has a name.</source>
        <translation>ほかのプログラムは、ここでホストを見つけます。アドレスごとに名前があります。</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>秒</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>分</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>days</source>
        <translation>日</translation>
    </message>
    <message>
        <source>Expire after no heartbeat for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>ハートビートなしで期限切れになるまで</translation>
    </message>
    <message>
        <source>The host must register again within this time. Otherwise, it counts as expired.</source>
        <translation>ホストはこの時間内に再び登録する必要があります。登録しないと、期限切れとみなされます。</translation>
    </message>
    <message>
        <source>Delete after being expired for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>期限切れから削除されるまで</translation>
    </message>
    <message>
        <source>Without this, an expired host stays in the list.</source>
        <translation>指定しないと、期限切れのホストはリストに残ります。</translation>
    </message>
    <message>
        <source>Is the master of the service</source>
        <extracomment>Check box: one host of a service can be its master.</extracomment>
        <translation>サービスのマスターにする</translation>
    </message>
    <message>
        <source>Clients that need exactly one host of the service use this one.</source>
        <translation>サービスのホストが 1 つだけ必要なクライアントは、このホストを使います。</translation>
    </message>
    <message>
        <source>second</source>
        <extracomment>Units of time after the number 1.</extracomment>
        <translation>秒</translation>
    </message>
    <message>
        <source>minute</source>
        <translation>分</translation>
    </message>
    <message>
        <source>hour</source>
        <translation>時間</translation>
    </message>
    <message>
        <source>day</source>
        <translation>日</translation>
    </message>
</context>
<context>
    <name>nesoi::HostList</name>
    <message>
        <source>Hosts of %1</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 のホスト</translation>
    </message>
    <message>
        <source>New Host…</source>
        <translation>新しいホスト…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>ホスト %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has no hosts any more</source>
        <translation>%1 のホストはなくなりました</translation>
    </message>
    <message>
        <source>%1 has no hosts</source>
        <translation>%1 にはホストがありません</translation>
    </message>
    <message>
        <source>Reading hosts…</source>
        <translation>ホストを読み込み中…</translation>
    </message>
    <message>
        <source>Hosts appear as soon as a node can be reached.</source>
        <translation>ノードが応答すると、ホストが表示されます。</translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>期限切れのホスト</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired host(s)</source>
        <translation>
            <numerusform>期限切れのホスト %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>No host has expired</source>
        <translation>期限切れのホストはありません</translation>
    </message>
    <message>
        <source>No host has missed its heartbeats.</source>
        <translation>ハートビートが途絶えたホストはありません。</translation>
    </message>
    <message>
        <source>Filter by name, label or endpoint</source>
        <translation>名前、ラベル、エンドポイントで絞り込み</translation>
    </message>
    <message>
        <source>The filter searches names, labels and endpoints. A host must contain all the words.</source>
        <translation>名前、ラベル、エンドポイントを検索します。すべての語を含むホストが見つかります。</translation>
    </message>
    <message>
        <source>Filter by service, name, label or endpoint</source>
        <translation>サービス、名前、ラベル、エンドポイントで絞り込み</translation>
    </message>
    <message>
        <source>The filter searches services, names, labels and endpoints. A host must contain all the words.</source>
        <translation>サービス、名前、ラベル、エンドポイントを検索します。すべての語を含むホストが見つかります。</translation>
    </message>
    <message>
        <source>A host appears as soon as a healthy instance registers, or you create one.</source>
        <translation>正常なインスタンスが登録されるか、ホストを作成すると表示されます。</translation>
    </message>
</context>
<context>
    <name>nesoi::HostModel</name>
    <message>
        <source>alive</source>
        <extracomment>State of a host: its last heartbeat is within its lifetime (TTL), or it has no lifetime.</extracomment>
        <translation>稼働中</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>期限切れ</translation>
    </message>
    <message>
        <source>master</source>
        <extracomment>Of a host: it is the master of its service.</extracomment>
        <translation>マスター</translation>
    </message>
    <message>
        <source>outdated</source>
        <extracomment>Of a host: it says that it is the master, but another host has said so more recently.</extracomment>
        <translation>過去のマスター</translation>
    </message>
    <message>
        <source>This host claims to be the master, but another host made that claim later. Clients use the other host.</source>
        <translation>マスターを名乗っていますが、別のホストが後から名乗りました: クライアントはそちらを信頼します。</translation>
    </message>
    <message>
        <source>Host</source>
        <extracomment>Title of a column: the name of a host of a service.</extracomment>
        <translation>ホスト</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a host is alive or expired.</extracomment>
        <translation>状態</translation>
    </message>
    <message>
        <source>Endpoints</source>
        <extracomment>Title of a column: the URLs of a host.</extracomment>
        <translation>エンドポイント</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: whether the host is the master.</extracomment>
        <translation>マスター</translation>
    </message>
    <message>
        <source>TTL</source>
        <extracomment>Title of a column: how long a host stays alive without a heartbeat (time to live).</extracomment>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when the host was last changed or sent its last heartbeat.</extracomment>
        <translation>更新</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Title of a column: which versions of which applications a host uses, such as &quot;shop: 3f9c2ab&quot;.</extracomment>
        <translation>設定</translation>
    </message>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the service to which a host belongs.</extracomment>
        <translation>サービス</translation>
    </message>
    <message>
        <source>It uses the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>%1 の %2 のバージョンを使用しています。</translation>
    </message>
    <message>
        <source>It has refused the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>%1 の %2 のバージョンを拒否しました。</translation>
    </message>
    <message>
        <source>Labels</source>
        <extracomment>Title of a column: the labels of a host, such as &quot;canary&quot;.</extracomment>
        <translation>ラベル</translation>
    </message>
    <message>
        <source>Its --verify command did not accept the change.</source>
        <translation>--verify コマンドが変更を受け入れませんでした。</translation>
    </message>
    <message>
        <source>Its --verify command refused the change with exit code %1.</source>
        <translation>--verify コマンドが終了コード %1 で変更を拒否しています。</translation>
    </message>
    <message>
        <source>Its program cannot be started with the change.</source>
        <translation>この変更ではプログラムを起動できません。</translation>
    </message>
    <message>
        <source>Its program exited with code %1 after the change.</source>
        <translation>変更後、プログラムが終了コード %1 で終了しました。</translation>
    </message>
    <message>
        <source>Its health check has failed since the change.</source>
        <extracomment>The health check of an instance.</extracomment>
        <translation>変更後、ヘルスチェックが失敗しました。</translation>
    </message>
    <message>
        <source>It cannot write the new file.</source>
        <translation>新しいファイルを書き込めません。</translation>
    </message>
    <message>
        <source>Its template cannot be rendered with the change.</source>
        <translation>この変更ではテンプレートを展開できません。</translation>
    </message>
    <message>
        <source>Its --reload or --restart command failed with the change.</source>
        <translation>変更後に --reload または --restart コマンドが失敗しました。</translation>
    </message>
    <message>
        <source>It expired after the change.</source>
        <translation>変更後、期限切れになりました。</translation>
    </message>
    <message>
        <source>It has restarted repeatedly since the change.</source>
        <translation>変更後、再起動を繰り返しています。</translation>
    </message>
    <message>
        <source>It exited and did not register again in time.</source>
        <translation>終了した後、時間内に再登録されませんでした。</translation>
    </message>
    <message>
        <source>It did not become healthy in time after the change.</source>
        <translation>変更後、時間内に正常になりませんでした。</translation>
    </message>
    <message>
        <source>out of service</source>
        <extracomment>State of a host: a user has hidden it from clients, for example to repair it.</extracomment>
        <translation>運用停止中</translation>
    </message>
    <message>
        <source>It cannot get a secret, or cannot write it into the file.</source>
        <translation>シークレットを取得できないか、ファイルに書き込めません。</translation>
    </message>
    <message>
        <source>A metric exceeded its limit: %1</source>
        <extracomment>%1: English text with the name of a metric, its value and its limit.</extracomment>
        <translation>メトリクスが上限を超えました: %1</translation>
    </message>
    <message>
        <source>A metric had no value: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>メトリクスの値がありませんでした: %1</translation>
    </message>
    <message>
        <source>The change can no longer be stored: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>この変更は保存できなくなりました: %1</translation>
    </message>
    <message>
        <source>Its patches cannot be applied together.</source>
        <translation>パッチを組み合わせて適用できません。</translation>
    </message>
    <message>
        <source>held by the floor</source>
        <extracomment>State of a host: it has expired, but clients still get it, because its service has too few live hosts.</extracomment>
        <translation>下限により保持</translation>
    </message>
    <message>
        <source>A site was lost: %1</source>
        <extracomment>A site is a data centre, for example. %1: English text that names it.</extracomment>
        <translation>サイトに到達できなくなりました: %1</translation>
    </message>
    <message>
        <source>%1 (refused %2)</source>
        <extracomment>About a host. %1: such as &quot;shop: 3f9c2ab&quot;; %2: the name of a later version.</extracomment>
        <translation>%1 (%2 を拒否)</translation>
    </message>
</context>
<context>
    <name>nesoi::HttpClient</name>
    <message>
        <source>Nothing is listening at %1.</source>
        <translation>%1 では何も応答していません。</translation>
    </message>
    <message>
        <source>Cannot resolve the host name in %1.</source>
        <translation>%1 のホスト名を解決できません。</translation>
    </message>
    <message>
        <source>%1 cannot be reached.</source>
        <translation>%1 に接続できません。</translation>
    </message>
    <message>
        <source>%1 did not respond in time.</source>
        <translation>%1 は時間内に応答しませんでした。</translation>
    </message>
    <message>
        <source>The connection to %1 was lost before it responded.</source>
        <translation>応答の前に %1 との接続が切れました。</translation>
    </message>
    <message>
        <source>The response from %1 is too large.</source>
        <translation>%1 の応答が大きすぎます。</translation>
    </message>
    <message>
        <source>%1 has no certificate that this computer trusts.</source>
        <translation>%1 には、このコンピューターが信頼する証明書がありません。</translation>
    </message>
    <message>
        <source>The response from %1 (status %2) is not from a Nesoi node. Check the address, and any proxy in front of the node.</source>
        <extracomment>%1 is an address. %2 is an HTTP status code, such as 302.</extracomment>
        <translation>%1 からの応答 (ステータス %2) は Nesoi のノードのものではありません。アドレスと、ノードの手前のプロキシを確認してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::ImportPlan</name>
    <message>
        <source>Skipped, because they are not applications, schemas, hosts or web-hooks: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>アプリケーション、スキーマ、ホスト、Web フックのいずれでもないため除外しました: %1</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>ファイルは不完全です: 欠けているものはフィールド「gaps」に記載されています。</translation>
    </message>
    <message>
        <source>“config” does not match the file, so programs will not get the file. In an export, edit the file&apos;s “text” and remove “config”.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>「config」がファイルと一致しないため、プログラムはファイルを受け取れません。エクスポートでは「text」を編集し、「config」を削除してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::InstanceModel</name>
    <message>
        <source>Instance</source>
        <translation>インスタンス</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the version of a configuration that an instance runs.</extracomment>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>Patches</source>
        <extracomment>Title of a column: the entries of the field “for” that apply to an instance.</extracomment>
        <translation>パッチ</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状態</translation>
    </message>
    <message>
        <source>Site</source>
        <extracomment>Title of a column: a data centre, for example.</extracomment>
        <translation>サイト</translation>
    </message>
    <message>
        <source>Since %1</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>%1 から</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why an instance has its state or its version.</extracomment>
        <translation>理由</translation>
    </message>
    <message>
        <source>waiting</source>
        <extracomment>State of an instance: it has no configuration yet.</extracomment>
        <translation>待機中</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>起動中</translation>
    </message>
    <message>
        <source>serving</source>
        <extracomment>State of an instance: it is healthy, and gets requests.</extracomment>
        <translation>稼働中</translation>
    </message>
    <message>
        <source>unhealthy</source>
        <translation>異常</translation>
    </message>
    <message>
        <source>restarting</source>
        <translation>再起動中</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>クラッシュ</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>silent</source>
        <extracomment>State of an instance: its heartbeats have stopped.</extracomment>
        <translation>応答なし</translation>
    </message>
    <message>
        <source>token refused</source>
        <translation>トークン拒否</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>不明</translation>
    </message>
    <message>
        <source>stored (%1)</source>
        <extracomment>These are about the version of a configuration that an instance runs. %1: its name, such as 3f9c2ab.</extracomment>
        <translation>保存済み (%1)</translation>
    </message>
    <message>
        <source>unconfirmed (%1)</source>
        <translation>未確認 (%1)</translation>
    </message>
    <message>
        <source>trying (%1)</source>
        <translation>試用中 (%1)</translation>
    </message>
    <message>
        <source>old (%1)</source>
        <translation>旧版 (%1)</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>The version of an instance that has no configuration.</extracomment>
        <translation>なし</translation>
    </message>
    <message>
        <source>Its file is current, but its program was not restarted or signalled.</source>
        <translation>ファイルは最新ですが、プログラムは再起動されておらず、シグナルも受け取っていません。</translation>
    </message>
    <message>
        <source>Its token may not read the application.</source>
        <translation>そのトークンにはアプリケーションを読み取る権限がありません。</translation>
    </message>
    <message>
        <source>It is still reading the application.</source>
        <extracomment>These say why an instance has no configuration.</extracomment>
        <translation>まだアプリケーションを読み込んでいます。</translation>
    </message>
    <message>
        <source>The application does not exist.</source>
        <translation>アプリケーションが存在しません。</translation>
    </message>
    <message>
        <source>It cannot get a secret.</source>
        <translation>シークレットを取得できません。</translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesLine</name>
    <message numerus="yes">
        <source>%1, %Ln refused</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1、%Ln 件が拒否</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln in a rollout</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1、%Ln 件がロールアウト中</numerusform>
        </translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>運用中のインスタンスはありません</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>正常性と実行中のバージョンは不明</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>インスタンス %Ln 個中 %L1 個が正常</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1 (わかっている範囲)</translation>
    </message>
    <message>
        <source>Stored version on %L1 of %L2</source>
        <extracomment>%1 and %2: numbers of instances.</extracomment>
        <translation>保存済みのバージョンは %L2 件中 %L1 件</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln unconfirmed</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1、%Ln 件が未確認</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesTab</name>
    <message>
        <source>Instances</source>
        <extracomment>Title of a tab: the running copies of an application&apos;s program.</extracomment>
        <translation>インスタンス</translation>
    </message>
    <message>
        <source>Restore Working Version…</source>
        <translation>正常なバージョンを復元…</translation>
    </message>
    <message>
        <source>Taking turns: %L1 done, %L2 trying, %L3 waiting</source>
        <extracomment>Instances get a change one after the other. %1, %2 and %3: their numbers.</extracomment>
        <translation>順番に適用中: 完了 %L1、試用中 %L2、待機中 %L3</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>このノードは古いため、インスタンスを一覧表示できません。リリース 0.5.0 以降にアップグレードしてください。</translation>
    </message>
    <message>
        <source>No instance is registered. Start one with: %1</source>
        <extracomment>%1: a command.</extracomment>
        <translation>登録されたインスタンスはありません。次のコマンドで起動してください: %1</translation>
    </message>
    <message>
        <source>Hurry…</source>
        <extracomment>Button: gives a change to all instances at once, instead of one after the other.</extracomment>
        <translation>今すぐ適用…</translation>
    </message>
    <message>
        <source>See the Overview for more.</source>
        <extracomment>After the worst problem of an application. “Overview” is a page.</extracomment>
        <translation>詳しくは「概要」を参照してください。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln site(s) without a live instance: %1.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>
            <numerusform>稼働中のインスタンスがないサイトが %Ln 件あります: %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>Hide Difference</source>
        <extracomment>Button: shows or hides how two versions of a configuration differ.</extracomment>
        <translation>差分を隠す</translation>
    </message>
    <message>
        <source>Show Difference</source>
        <translation>差分を表示</translation>
    </message>
    <message>
        <source>This version has failed on its canaries. If it is bad, the whole service will fail.</source>
        <translation>このバージョンはカナリアインスタンスで失敗しました。問題のあるバージョンであれば、サービス全体が停止します。</translation>
    </message>
</context>
<context>
    <name>nesoi::JsonEditor</name>
    <message>
        <source>F&amp;ormat</source>
        <extracomment>Formats the JSON text with line breaks and indentation.</extracomment>
        <translation>整形(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>元に戻す(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>やり直す(&amp;R)</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>切り取り(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>コピー(&amp;C)</translation>
    </message>
    <message>
        <source>P&amp;aste</source>
        <translation>貼り付け(&amp;A)</translation>
    </message>
    <message>
        <source>F&amp;ind…</source>
        <translation>検索(&amp;I)…</translation>
    </message>
    <message>
        <source>Find &amp;Next</source>
        <translation>次を検索(&amp;N)</translation>
    </message>
    <message>
        <source>Find &amp;Previous</source>
        <translation>前を検索(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Go to Line…</source>
        <translation>指定行へ移動(&amp;G)…</translation>
    </message>
    <message>
        <source>Go to &amp;Error</source>
        <extracomment>Goes to the error in the JSON text.</extracomment>
        <translation>エラーへ移動(&amp;E)</translation>
    </message>
    <message>
        <source>Zoom In</source>
        <extracomment>Increases the font size.</extracomment>
        <translation>拡大</translation>
    </message>
    <message>
        <source>Zoom Out</source>
        <translation>縮小</translation>
    </message>
    <message>
        <source>Normal Size</source>
        <extracomment>Resets the font size.</extracomment>
        <translation>標準のサイズ</translation>
    </message>
    <message>
        <source>Errors in the text</source>
        <translation>テキストの問題</translation>
    </message>
    <message>
        <source>Cursor position</source>
        <translation>カーソルの位置</translation>
    </message>
    <message>
        <source>JSON text</source>
        <translation>JSON テキスト</translation>
    </message>
    <message>
        <source>%1:%2 %3</source>
        <extracomment>The position of an error (line and column) and its description: &quot;3:14 This bracket is never closed.&quot;</extracomment>
        <translation>%1:%2 %3</translation>
    </message>
    <message>
        <source>Go to Line</source>
        <translation>指定行へ移動</translation>
    </message>
    <message>
        <source>Line, from 1 to %1:</source>
        <translation>行 (1 から %1 まで):</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <extracomment>The position of the text cursor.</extracomment>
        <translation>%1 行 %2 列</translation>
    </message>
    <message>
        <source>Rep&amp;lace…</source>
        <translation>置き換え(&amp;L)…</translation>
    </message>
    <message>
        <source>&amp;Wrap Lines</source>
        <translation>行を折り返す(&amp;W)</translation>
    </message>
    <message numerus="yes">
        <source>%1 (%Ln more error(s))</source>
        <extracomment>%1: the description of one error.</extracomment>
        <translation>
            <numerusform>%1 (ほかにエラー %Ln 件)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (Warnings: %2)</source>
        <extracomment>%1: the description of one warning. %2: the number of all.</extracomment>
        <translation>%1 (警告 %2 件)</translation>
    </message>
</context>
<context>
    <name>nesoi::LanguageMenu</name>
    <message>
        <source>&amp;Language</source>
        <translation>言語(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the language of the desktop.</extracomment>
        <translation>システムに従う(&amp;F)</translation>
    </message>
</context>
<context>
    <name>nesoi::ListPage</name>
    <message>
        <source>This cluster is open to everyone</source>
        <translation>このクラスターは誰でも利用できます</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything, without a token. To protect the cluster, start its nodes with a cluster key. Create the key with nesoid --new-cluster-key FILE.</source>
        <translation>ノードに接続できる人は誰でも、トークンなしですべてを読み取り変更できます。クラスターを保護するには、クラスターキーを使ってノードを起動してください。nesoid --new-cluster-key FILE で作成できます。</translation>
    </message>
    <message>
        <source>The list cannot be shown</source>
        <translation>一覧を表示できません</translation>
    </message>
    <message>
        <source>This page needs release 0.3.0. Upgrade the nodes.</source>
        <translation>このページにはリリース 0.3.0 が必要です。ノードをアップグレードしてください。</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>アクセス権なし</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>リソースを読み込み中…</translation>
    </message>
</context>
<context>
    <name>nesoi::MainWindow</name>
    <message>
        <source>Nesoi Console</source>
        <extracomment>Name of the program, in the title of the window. Do not translate &quot;Nesoi&quot;.</extracomment>
        <translation>Nesoi コンソール</translation>
    </message>
    <message>
        <source>%1 can&apos;t be reached</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 に接続できません</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 に接続中…</translation>
    </message>
    <message>
        <source>About Nesoi</source>
        <translation>Nesoi について</translation>
    </message>
    <message>
        <source>Release %1, with Qt %2</source>
        <extracomment>%1 is this program&apos;s version, %2 that of the Qt library.</extracomment>
        <translation>バージョン %1、Qt %2</translation>
    </message>
    <message>
        <source>Shows and edits what a Nesoi cluster holds: applications and their configuration, services and their hosts, web-hooks. Nesoi is Greek for islands.</source>
        <translation>Nesoi クラスターの内容 (アプリケーションとその設定、サービスとそのホスト、Web フック) を表示し、編集します。Nesoi はギリシャ語で「島々」という意味です。</translation>
    </message>
    <message>
        <source>Free software under the Apache License 2.0.</source>
        <translation>Apache License 2.0 の自由ソフトウェアです。</translation>
    </message>
    <message>
        <source>&amp;Sign In…</source>
        <translation>サインイン(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Use HTTPS</source>
        <translation>HTTPS を使用(&amp;U)</translation>
    </message>
    <message>
        <source>%1 needs a token</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 にはトークンが必要です</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberDetail</name>
    <message>
        <source>Release %1</source>
        <extracomment>Software version of a cluster member.</extracomment>
        <translation>バージョン %1</translation>
    </message>
    <message>
        <source>priority %1</source>
        <extracomment>Priority of a cluster member in the election of the leader. %1 is a number.</extracomment>
        <translation>優先度 %1</translation>
    </message>
    <message numerus="yes">
        <source>started %n time(s)</source>
        <extracomment>How often a cluster member has been started.</extracomment>
        <translation>
            <numerusform>起動 %n 回</numerusform>
        </translation>
    </message>
    <message>
        <source>id %1</source>
        <extracomment>Id of a cluster member. %1 is 16 hexadecimal digits.</extracomment>
        <translation>ID %1</translation>
    </message>
    <message>
        <source>No node selected</source>
        <extracomment>Shown instead of the description of a cluster member.</extracomment>
        <translation>ノードが選択されていません</translation>
    </message>
    <message>
        <source>Choose one on the map or in the table.</source>
        <translation>地図か表から選んでください。</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberModel</name>
    <message>
        <source>%1 ms</source>
        <extracomment>A number of milliseconds.</extracomment>
        <translation>%1 ミリ秒</translation>
    </message>
    <message>
        <source>How far the node&apos;s clock is ahead of the clock of the node that the console is connected to.</source>
        <translation>コンソールの接続先ノードの時計より、どれだけ進んでいるかです。</translation>
    </message>
    <message>
        <source>Address</source>
        <extracomment>Title of a column: the address of a member of the cluster.</extracomment>
        <translation>アドレス</translation>
    </message>
    <message>
        <source>Role</source>
        <extracomment>Title of a column: whether a member is the leader or a voter, and whether the console is connected to it.</extracomment>
        <translation>役割</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a member is alive.</extracomment>
        <translation>状態</translation>
    </message>
    <message>
        <source>Clock</source>
        <extracomment>Title of a column: how far a member&apos;s clock is ahead.</extracomment>
        <translation>時計</translation>
    </message>
    <message>
        <source>Release</source>
        <extracomment>Title of a column: the version of a member&apos;s software.</extracomment>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>Lag</source>
        <extracomment>Title of a column: whether a member has all changes.</extracomment>
        <translation>遅れ</translation>
    </message>
    <message>
        <source>A node lags if it has not compared its data with another node for a minute.</source>
        <translation>1 分間ほかのノードとデータを比較していないノードは、遅れているとみなされます。</translation>
    </message>
    <message>
        <source>Memory</source>
        <extracomment>Title of a column: how much memory a member uses.</extracomment>
        <translation>メモリ</translation>
    </message>
    <message>
        <source>unknown</source>
        <extracomment>Of the memory or the number of resources of a member.</extracomment>
        <translation>不明</translation>
    </message>
    <message>
        <source>Resources</source>
        <extracomment>Title of a column: how many resources a member stores.</extracomment>
        <translation>リソース</translation>
    </message>
    <message>
        <source>Applications, schemas, web-hooks, hosts, and the marks of hosts that are out of service.</source>
        <translation>アプリケーション、スキーマ、Web フック、ホスト、および運用停止中のホストのマーク。</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberTexts</name>
    <message>
        <source>alive</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>稼働中</translation>
    </message>
    <message>
        <source>suspect</source>
        <extracomment>State of a member of the cluster: it has sent nothing for longer than usual</extracomment>
        <translation>疑わしい</translation>
    </message>
    <message>
        <source>dead</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>停止</translation>
    </message>
    <message>
        <source>left</source>
        <extracomment>State of a member of the cluster: it has shut down and left the cluster</extracomment>
        <translation>離脱</translation>
    </message>
    <message>
        <source>leader</source>
        <extracomment>Mark of the leader of the cluster</extracomment>
        <translation>リーダー</translation>
    </message>
    <message>
        <source>connected here</source>
        <extracomment>Mark of the member to which this program is connected</extracomment>
        <translation>接続先</translation>
    </message>
    <message numerus="yes">
        <source>%Ln second(s)</source>
        <translation>
            <numerusform>%Ln 秒</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln minute(s)</source>
        <translation>
            <numerusform>%Ln 分</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln hour(s)</source>
        <translation>
            <numerusform>%Ln 時間</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <translation>
            <numerusform>%Ln 日</numerusform>
        </translation>
    </message>
    <message>
        <source>lags by %1 s</source>
        <extracomment>Of a member of the cluster: it may lack changes since then; %1 is a number of seconds. Must be as short as possible.</extracomment>
        <translation>%1 秒の遅れ</translation>
    </message>
    <message>
        <source>lag unknown</source>
        <extracomment>Of a member of the cluster: it is not known whether it has all changes. Must be as short as possible.</extracomment>
        <translation>遅れは不明</translation>
    </message>
    <message>
        <source>up to date</source>
        <extracomment>Of a member of the cluster: it has all changes. Must be as short as possible.</extracomment>
        <translation>最新</translation>
    </message>
    <message>
        <source>voter</source>
        <extracomment>Mark of a node that counts towards the majority</extracomment>
        <translation>投票ノード</translation>
    </message>
    <message>
        <source>outgoing voter</source>
        <extracomment>Mark of a node that counts towards the majority until the change of the voters is complete</extracomment>
        <translation>退任予定の投票ノード</translation>
    </message>
    <message>
        <source>The last change of the voters is not complete. Keep the former voters running.</source>
        <translation>投票ノードの最後の変更は完了していません。以前の投票ノードは稼働させたままにしてください。</translation>
    </message>
    <message>
        <source>No voters are declared, so all nodes that have not left count towards the majority.</source>
        <translation>投票ノードが宣言されていないため、離脱していないすべてのノードが過半数の計算に含まれます。</translation>
    </message>
    <message>
        <source>Live voters: %L1 of %L2. A majority needs %L3.</source>
        <extracomment>%1 to %3 are numbers of nodes.</extracomment>
        <translation>稼働中の投票ノード: %L2 個中 %L1 個。過半数には %L3 個が必要です。</translation>
    </message>
    <message>
        <source>in a minority</source>
        <extracomment>State of a member of the cluster: it reaches no majority of the members</extracomment>
        <translation>少数派</translation>
    </message>
    <message>
        <source>running, but cut off</source>
        <extracomment>State of a member of the cluster: it responds to the console, but reaches no majority of the members</extracomment>
        <translation>稼働中 (切り離し)</translation>
    </message>
    <message>
        <source>running, but out of reach</source>
        <extracomment>State of a member of the cluster: it responds to the console, but not to the connected node</extracomment>
        <translation>稼働中 (到達不能)</translation>
    </message>
</context>
<context>
    <name>nesoi::MembersPage</name>
    <message>
        <source>Copied %1.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>%1 をコピーしました。</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Cluster “%1”, as %2 sees it</source>
        <translation>クラスター「%1」(%2 から見た状態)</translation>
    </message>
    <message>
        <source>Connect to this &amp;Node</source>
        <extracomment>Connects the console to the selected node of the cluster.</extracomment>
        <translation>このノードに接続(&amp;N)</translation>
    </message>
    <message>
        <source>Copy A&amp;ddress</source>
        <translation>アドレスをコピー(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Remove from Cluster…</source>
        <translation>クラスターから削除(&amp;R)…</translation>
    </message>
    <message>
        <source>Co&amp;mpare With This Node</source>
        <extracomment>Compares the data of the selected node with that of the node to which the console is connected.</extracomment>
        <translation>このノードと比較(&amp;M)</translation>
    </message>
    <message>
        <source>Only an administrator with a writable connection can hand over the vote.</source>
        <translation>投票権を引き継げるのは、書き込み可能な接続を使う管理者だけです。</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote…</source>
        <translation>投票権を引き継ぐ(&amp;H)…</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeDialog</name>
    <message>
        <source>Merge</source>
        <translation>マージ</translation>
    </message>
    <message>
        <source>%1 was changed elsewhere</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 はほかで変更されました</translation>
    </message>
    <message>
        <source>The file of %1 was changed elsewhere</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>%1 のファイルがほかで変更されました</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>シークレットを表示</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>入力した内容を破棄しますか?</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeView</name>
    <message>
        <source>Take &amp;Mine</source>
        <extracomment>Resolves a conflict between the changes of two users.</extracomment>
        <translation>自分の変更を採用(&amp;M)</translation>
    </message>
    <message>
        <source>Take &amp;Theirs</source>
        <translation>相手の変更を採用(&amp;T)</translation>
    </message>
    <message>
        <source>Take &amp;Both</source>
        <translation>両方を採用(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Next Conflict</source>
        <translation>次の競合(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Previous Conflict</source>
        <translation>前の競合(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>キャンセル(&amp;C)</translation>
    </message>
    <message>
        <source>Mine: what I wrote</source>
        <extracomment>Title of the text that the user has written.</extracomment>
        <translation>自分: 自分が書いたもの</translation>
    </message>
    <message>
        <source>Base: what both started from</source>
        <extracomment>Title of the text that two users have changed.</extracomment>
        <translation>元: 双方の出発点</translation>
    </message>
    <message>
        <source>Theirs: what is stored now</source>
        <extracomment>Title of the text that another user has written meanwhile.</extracomment>
        <translation>相手: 現在保存されているもの</translation>
    </message>
    <message>
        <source>Result</source>
        <extracomment>Title of the text that combines the changes of two users.</extracomment>
        <translation>結果</translation>
    </message>
    <message>
        <source>Conflict %1: take mine, theirs or both, or write the result here.</source>
        <translation>競合 %1: 自分、相手、両方のいずれかを採用するか、残す内容をここに書いてください。</translation>
    </message>
    <message numerus="yes">
        <source>%n conflict(s) left</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>残りの競合 %n 件</numerusform>
        </translation>
    </message>
    <message>
        <source>No conflict is left</source>
        <translation>競合は残っていません</translation>
    </message>
    <message numerus="yes">
        <source>%n other change(s) merged automatically</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>ほかの変更 %n 件は自動でマージ済み</numerusform>
        </translation>
    </message>
    <message>
        <source>Conflict %1 of %2</source>
        <extracomment>The selected conflict: &quot;Conflict 2 of 5&quot;.</extracomment>
        <translation>競合 %1 / %2</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <extracomment>Button: ends the merging. The user then reviews the result.</extracomment>
        <translation>続行(&amp;O)</translation>
    </message>
</context>
<context>
    <name>nesoi::NameField</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>「%1」はすでにあります。別の名前を選んでください。</translation>
    </message>
    <message>
        <source>A name can have at most 128 characters.</source>
        <translation>名前は 128 文字までです。</translation>
    </message>
    <message>
        <source>“%1” is a reserved name. Choose another one.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>「%1」は予約された名前です。別の名前を選んでください。</translation>
    </message>
    <message>
        <source>A name can contain only the letters A to Z and a to z, digits, “.”, “_” and “-”, and must not be “.” or “..”.</source>
        <translation>名前に使えるのは英字 A から Z と a から z、数字、「.」、「_」、「-」です。「.」と「..」は名前にできません。</translation>
    </message>
</context>
<context>
    <name>nesoi::OfflineNotice</name>
    <message>
        <source>Retry now</source>
        <extracomment>Button: tries to connect now, without waiting for the next attempt.</extracomment>
        <translation>今すぐ再試行</translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n second(s) old. Reconnecting…</source>
        <translation>
            <numerusform>最後にわかった状態 (%n 秒前)。再接続中…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n minute(s) old. Reconnecting…</source>
        <translation>
            <numerusform>最後にわかった状態 (%n 分前)。再接続中…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n hour(s) old. Reconnecting…</source>
        <translation>
            <numerusform>最後にわかった状態 (%n 時間前)。再接続中…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n day(s) old. Reconnecting…</source>
        <translation>
            <numerusform>最後にわかった状態 (%n 日前)。再接続中…</numerusform>
        </translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>サインイン…</translation>
    </message>
    <message>
        <source>This is the last known state. Sign in to continue. Your unsent changes are kept.</source>
        <translation>これは最後にわかった状態です。続けるにはサインインしてください。未送信の変更は保持されます。</translation>
    </message>
</context>
<context>
    <name>nesoi::OpenIdLogin</name>
    <message>
        <source>The provider must use HTTPS, but “%1” does not.</source>
        <translation>プロバイダーには HTTPS が必要ですが、「%1」は HTTPS ではありません。</translation>
    </message>
    <message>
        <source>Cannot read a PEM certificate from %1.</source>
        <translation>%1 から PEM 証明書を読み取れません。</translation>
    </message>
    <message>
        <source>The provider has refused the request: %1</source>
        <translation>プロバイダーがリクエストを拒否しました: %1</translation>
    </message>
    <message>
        <source>The response (HTTP status %1) is not that of an OpenID provider. Check the issuer.</source>
        <translation>応答 (HTTP ステータス %1) は OpenID プロバイダーのものではありません。発行者を確認してください。</translation>
    </message>
    <message>
        <source>The provider calls itself “%1”. If you trust it, enter that as the issuer.</source>
        <translation>プロバイダーは「%1」と名乗っています。信頼できる場合は、これを発行者として入力してください。</translation>
    </message>
    <message>
        <source>The provider does not offer the device flow. Ask its administrator to enable it.</source>
        <translation>プロバイダーはデバイスフローを提供していません。管理者に有効化を依頼してください。</translation>
    </message>
    <message>
        <source>The provider has sent no code, or no page with HTTPS on which to enter it.</source>
        <translation>プロバイダーから、コードまたはそれを入力する HTTPS ページが送信されませんでした。</translation>
    </message>
    <message>
        <source>The code has expired. Sign in again.</source>
        <translation>コードの期限が切れました。再度サインインしてください。</translation>
    </message>
    <message>
        <source>The provider has sent no ID token. The scopes must include “openid”.</source>
        <translation>プロバイダーが ID トークンを送信しませんでした。スコープに「openid」を含めてください。</translation>
    </message>
    <message>
        <source>The provider does not renew ID tokens.</source>
        <translation>プロバイダーは ID トークンを更新しません。</translation>
    </message>
</context>
<context>
    <name>nesoi::OverviewPage</name>
    <message>
        <source>Overview</source>
        <extracomment>Title of the page that summarizes the state of the cluster.</extracomment>
        <translation>概要</translation>
    </message>
    <message>
        <source>Cluster “%1”, through %2</source>
        <extracomment>%1 is the name of a cluster, %2 the address of the node to which the console is connected.</extracomment>
        <translation>クラスター「%1」(%2 経由)</translation>
    </message>
    <message>
        <source>Recent changes</source>
        <translation>最近の変更</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>アプリケーション %Ln 件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>サービス %Ln 件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>ホスト %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs a valid token. Sign in.</source>
        <translation>このクラスターには有効なトークンが必要です。サインインしてください。</translation>
    </message>
    <message>
        <source>Cannot reach any node. The console keeps trying.</source>
        <translation>どのノードにも接続できません。コンソールは試し続けています。</translation>
    </message>
    <message>
        <source>Problems and rollouts</source>
        <translation>問題とロールアウト</translation>
    </message>
    <message>
        <source>Your token cannot see whether other tokens expire.</source>
        <translation>このトークンでは、ほかのトークンの期限を確認できません。</translation>
    </message>
    <message>
        <source>Upgrade all nodes to release 0.4.0 or later.</source>
        <translation>すべてのノードをリリース 0.4.0 以降にアップグレードしてください。</translation>
    </message>
    <message>
        <source>The warning could not be acknowledged</source>
        <translation>警告を確認済みにできませんでした</translation>
    </message>
    <message>
        <source>It is not known whether the warning was acknowledged</source>
        <translation>警告が確認済みになったかどうかは不明です</translation>
    </message>
    <message>
        <source>no site</source>
        <translation>サイトなし</translation>
    </message>
    <message>
        <source>others</source>
        <extracomment>Stands for the remaining sites of an application.</extracomment>
        <translation>その他</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>インスタンス %Ln 個中 %L1 個が正常</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>ノード</translation>
    </message>
    <message>
        <source>Running applications</source>
        <translation>実行中のアプリケーション</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>正常性と実行中のバージョンは不明</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>このノードは古いため、インスタンスを一覧表示できません。リリース 0.5.0 以降にアップグレードしてください。</translation>
    </message>
    <message>
        <source>No application has instances. They appear here when you start them with “nesoi run --srv”.</source>
        <translation>インスタンスのあるアプリケーションはありません。「nesoi run --srv」で起動すると、ここに表示されます。</translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>運用中のインスタンスはありません</translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1 (わかっている範囲)</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchBar</name>
    <message>
        <source>All instances</source>
        <translation>全インスタンス</translation>
    </message>
    <message>
        <source>Show for</source>
        <extracomment>Before a list with &quot;All instances&quot;, labels and instances. It chooses whose configuration file is shown.</extracomment>
        <translation>表示対象</translation>
    </message>
    <message>
        <source>A patch keeps only your values, not your comments, order or layout.</source>
        <translation>パッチに保持されるのは値だけです。コメント、順序、レイアウトは保持されません。</translation>
    </message>
    <message>
        <source>This instance gets this file. To edit it, choose a label or all instances.</source>
        <translation>このインスタンスはこのファイルを受け取ります。編集するには、ラベルか全インスタンスを選んでください。</translation>
    </message>
    <message>
        <source>Values that you change here become the patch for “%1”.</source>
        <extracomment>%1: a label of instances, or the name of a host.</extracomment>
        <translation>ここで変更した値は「%1」のパッチになります。</translation>
    </message>
    <message>
        <source>Patches override the marked lines.</source>
        <translation>マークされた行はパッチで上書きされます。</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchEdit</name>
    <message>
        <source>The file has a syntax error.</source>
        <translation>ファイルに構文エラーがあります。</translation>
    </message>
    <message>
        <source>A patch needs a file with keys at its top level.</source>
        <translation>パッチには、最上位にキーがあるファイルが必要です。</translation>
    </message>
    <message>
        <source>A patch cannot hold this change of “%1”. It cannot set null, and changes only the first document of a file. Make the change for all instances.</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. Do not translate &quot;null&quot;.</extracomment>
        <translation>「%1」のこの変更はパッチにできません。パッチは null を設定できず、ファイルの最初のドキュメントだけを変更します。全インスタンスに対して変更してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanDialog</name>
    <message>
        <source>Undo…</source>
        <translation>元に戻す…</translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation>やり直す…</translation>
    </message>
    <message numerus="yes">
        <source>Redo %Ln change(s)</source>
        <translation>
            <numerusform>%Ln 件の変更をやり直す</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) redone</source>
        <translation>
            <numerusform>%Ln 件の変更をやり直しました</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) came back and were kept</source>
        <translation>
            <numerusform>復帰したホスト %Ln 件は残しました</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed</source>
        <translation>
            <numerusform>%Ln 件のリソースを変更しました</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln other(s) could not be changed.</source>
        <translation>
            <numerusform>ほかの %Ln 件は変更できませんでした。</numerusform>
        </translation>
    </message>
    <message>
        <source>Resources</source>
        <translation>リソース</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Titles of two texts: the stored one, and the one after a change is sent.</extracomment>
        <translation>現在</translation>
    </message>
    <message>
        <source>After sending</source>
        <translation>送信後</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>履歴に残す理由 (任意)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>進行状況</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>リソースを読み込み中…</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>送信中…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed. The others are in the list.</source>
        <translation>
            <numerusform>%Ln 件のリソースを変更しました。残りはリストにあります。</numerusform>
        </translation>
    </message>
    <message>
        <source>The operation failed.</source>
        <translation>処理に失敗しました。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) will be changed on %1.</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>%1 で %Ln 件のリソースを変更します。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln cannot be changed: the list says why.</source>
        <translation>
            <numerusform>%Ln 件は変更できません: 理由はリストにあります。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln need(s) no change.</source>
        <translation>
            <numerusform>%Ln 件は変更不要です。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>In %Ln resource(s), changes are left out. Secrets and “for” are sent only if you choose them.</source>
        <translation>
            <numerusform>%Ln 件で一部の変更が除外されています。シークレットと「for」は、選択した場合にのみ送信されます。</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Send</source>
        <extracomment>Button: sends the displayed changes to the node.</extracomment>
        <translation>送信(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Review Again</source>
        <extracomment>Button: reads the resources again that could not be changed, and shows the differences.</extracomment>
        <translation>再確認(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>閉じる(&amp;C)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>キャンセル</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <extracomment>Button: stops sending changes. Resources that were not changed yet stay as they are.</extracomment>
        <translation>停止(&amp;T)</translation>
    </message>
    <message>
        <source>The node has accepted the change with warnings</source>
        <translation>ノードは変更を受け付けましたが、警告があります</translation>
    </message>
    <message>
        <source>%1 will not be changed on %2.</source>
        <extracomment>Here and in the next texts, %1 is the path of a resource, and %2 the name of a cluster.</extracomment>
        <translation>%2 の %1 は変更されません。</translation>
    </message>
    <message>
        <source>%1 will be put back in service on %2.</source>
        <translation>%2 の %1 の運用を再開します。</translation>
    </message>
    <message>
        <source>%1 will be taken out of service on %2.</source>
        <translation>%2 の %1 の運用を停止します。</translation>
    </message>
    <message>
        <source>%1 will be deleted on %2.</source>
        <translation>%2 の %1 を削除します。</translation>
    </message>
    <message>
        <source>%1 will be created on %2.</source>
        <translation>%2 に %1 を作成します。</translation>
    </message>
    <message>
        <source>%1 will be changed on %2.</source>
        <translation>%2 の %1 を変更します。</translation>
    </message>
    <message>
        <source>The operation on %1 failed.</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 の操作に失敗しました。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be deleted.</source>
        <translation>
            <numerusform>そのうち %Ln 件を削除します。</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>削除(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Send and Delete</source>
        <translation>送信して削除(&amp;S)</translation>
    </message>
    <message>
        <source>%1 will be changed by a rollout on %2.</source>
        <translation>%2 の %1 がロールアウトで変更されます。</translation>
    </message>
    <message>
        <source>The change takes effect at once, without a rollout or approvals. The history marks it as an emergency.</source>
        <translation>変更はロールアウトや承認なしで直ちに反映され、履歴に緊急として記録されます。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be rolled out.</source>
        <translation>
            <numerusform>そのうち %Ln 件をロールアウトします。</numerusform>
        </translation>
    </message>
    <message>
        <source>Reason (required)</source>
        <translation>理由 (必須)</translation>
    </message>
    <message>
        <source>Start Rollout</source>
        <translation>ロールアウトを開始</translation>
    </message>
    <message>
        <source>A change of %1 will be proposed on %2.</source>
        <translation>%2 で %1 の変更を提案します。</translation>
    </message>
    <message>
        <source>Propose</source>
        <extracomment>Button: asks other people to approve a change.</extracomment>
        <translation>提案</translation>
    </message>
    <message>
        <source>The rollout skips the approvals, the metric and the minimum bake time. The history marks it as an emergency.</source>
        <translation>このロールアウトは承認、メトリクス、最短観察時間を省略します。履歴には緊急として記録されます。</translation>
    </message>
    <message>
        <source>Propose a change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>%1 の変更を提案</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanEffects</name>
    <message numerus="yes">
        <source>…and %Ln more</source>
        <extracomment>Ends a list that does not show all entries.</extracomment>
        <translation>
            <numerusform>…ほか %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>Your token does not have permission to read all hosts, so this review may miss instances.</source>
        <translation>お使いのトークンでは読み取れないホストがあるため、ここに表示されないインスタンスがある可能性があります。</translation>
    </message>
    <message>
        <source>The hosts are still being read, so this review may miss instances.</source>
        <translation>ホストを読み込み中のため、ここに表示されないインスタンスがある可能性があります。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) affected: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>実行中のインスタンス %Ln 件に影響します: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) use an application that will no longer exist: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>実行中のインスタンス %Ln 件が、なくなるアプリケーションを使用しています: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>No registered instance is affected. Only instances that run with --srv are registered.</source>
        <translation>登録済みのインスタンスへの影響はありません。登録されるのは --srv を付けて実行したインスタンスだけです。</translation>
    </message>
    <message>
        <source>everything</source>
        <extracomment>In parentheses after the name of a patch: it replaces the whole configuration.</extracomment>
        <translation>全体</translation>
    </message>
    <message>
        <source>Patches for %1: %2</source>
        <extracomment>%1: names of hosts. %2: names of patches in the member “for”, each with the keys that it sets.</extracomment>
        <translation>%1 向けのパッチ: %2</translation>
    </message>
    <message>
        <source>“for” has no effect, because it is not an object.</source>
        <translation>「for」はオブジェクトではないため、効果がありません。</translation>
    </message>
    <message>
        <source>The patch “%1” replaces the whole configuration. Only an object can change single keys of an object.</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>パッチ「%1」は設定全体を置き換えます。オブジェクトのキーを個別に変更できるのはオブジェクトだけです。</translation>
    </message>
    <message>
        <source>The patch “%1” adds a key “config”. Write its keys without “config” around them.</source>
        <extracomment>Do not translate “config”.</extracomment>
        <translation>パッチ「%1」はキー「config」を追加します。キーは「config」で囲まずに書いてください。</translation>
    </message>
    <message>
        <source>No running instance has the name or the label “%1”.</source>
        <translation>名前またはラベルが「%1」の実行中のインスタンスはありません。</translation>
    </message>
    <message>
        <source>The current secret of the web-hook will be lost. Undo cannot restore it.</source>
        <translation>Web フックの現在のシークレットは失われます。元に戻しても復元できません。</translation>
    </message>
    <message>
        <source>“nesoi run” writes this host, so its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>このホストは「nesoi run」が書き込むため、次のハートビートで変更は元に戻ります。</translation>
    </message>
    <message>
        <source>If “nesoi run” or another program writes this host, its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>「nesoi run」などのプログラムがこのホストを書き込んでいる場合、次のハートビートで変更は元に戻ります。</translation>
    </message>
    <message>
        <source>This ends the rollout that is running or waiting for this application.</source>
        <translation>このアプリケーションの実行中または待機中のロールアウトは終了します。</translation>
    </message>
    <message>
        <source>No instance in service gets a different configuration.</source>
        <translation>運用中のインスタンスの設定は変わりません。</translation>
    </message>
    <message>
        <source>The configuration changes only for: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>設定が変わるのは次のインスタンスのみです: %1</translation>
    </message>
    <message>
        <source>Affected, but not in service: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>影響を受けますが、運用中ではありません: %1</translation>
    </message>
    <message>
        <source>This replaces the proposal that is waiting. Its approvals no longer count.</source>
        <translation>待機中の提案を置き換えます。その承認は無効になります。</translation>
    </message>
    <message>
        <source>Unhealthy instances get this change once it is stored. They cannot try it in a rollout.</source>
        <translation>異常なインスタンスには、保存後にこの変更が届きます。ロールアウトで試すことはできません。</translation>
    </message>
    <message>
        <source>This change builds on a version that instances have refused. Unless it fixes the cause, it will fail too. The tab “Instances” leads back to the version that works.</source>
        <translation>この変更は、インスタンスが拒否したバージョンに基づいています。原因を修正しない限り、この変更も失敗します。「インスタンス」タブから正常に動作するバージョンに戻せます。</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanModel</name>
    <message>
        <source>left out</source>
        <extracomment>What a plan does to a resource: nothing, because the user has not chosen it.</extracomment>
        <translation>除外</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes</source>
        <extracomment>How many of the changes of a resource the user has chosen.</extracomment>
        <translation>変更 %L2 件中 %L1 件</translation>
    </message>
    <message>
        <source>delete</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>削除</translation>
    </message>
    <message>
        <source>create</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>作成</translation>
    </message>
    <message>
        <source>change</source>
        <translation>変更</translation>
    </message>
    <message>
        <source>put back</source>
        <extracomment>What a plan does to a host: it is in service afterwards, or out of service.</extracomment>
        <translation>再開</translation>
    </message>
    <message>
        <source>take out</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>roll out</source>
        <extracomment>What a plan does to an application.</extracomment>
        <translation>ロールアウト</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRollout</name>
    <message>
        <source>The policy “%1” allows this only in an emergency.</source>
        <translation>ポリシー「%1」では、この操作は緊急時にのみ許可されます。</translation>
    </message>
    <message>
        <source>A rollout changes only the configuration. Leave out the changes to %1, or send them without a rollout.</source>
        <extracomment>%1: names of fields of a JSON document.</extracomment>
        <translation>ロールアウトで変更できるのは設定だけです。%1 の変更を除外するか、ロールアウトせずに送信してください。</translation>
    </message>
    <message>
        <source>No running instance can try the change. Start one, or allow an untested change.</source>
        <translation>変更を試せる実行中のインスタンスがありません。インスタンスを起動するか、未検証の変更を許可してください。</translation>
    </message>
    <message>
        <source>The policy “%1” requires a rollout.</source>
        <translation>ポリシー「%1」によりロールアウトが必要です。</translation>
    </message>
    <message numerus="yes">
        <source>The policy “%1” requires a rollout, which starts after %Ln approval(s).</source>
        <translation>
            <numerusform>ポリシー「%1」によりロールアウトが必要です。%Ln 件の承認後に開始されます。</numerusform>
        </translation>
    </message>
    <message>
        <source>A rollout distributes a file, so the configuration will be stored as a JSON file.</source>
        <translation>ロールアウトはファイルを配布するため、設定は JSON ファイルとして保存されます。</translation>
    </message>
    <message>
        <source>Rollout started: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>ロールアウトを開始しました: %1</translation>
    </message>
    <message>
        <source>Rollout proposed, but not started yet: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>ロールアウトを提案しました (未開始): %1</translation>
    </message>
    <message>
        <source>Your token may not bypass the policy “%1”. Ask an administrator.</source>
        <translation>このトークンではポリシー「%1」を回避できません。管理者に依頼してください。</translation>
    </message>
    <message>
        <source>Another rollout of this application is running. Wait for its end, or abort it.</source>
        <translation>このアプリケーションの別のロールアウトが実行中です。終了を待つか、中止してください。</translation>
    </message>
    <message>
        <source>The proposal of another user is waiting. It must be approved or rejected first.</source>
        <translation>ほかのユーザーの提案が待機中です。先に承認または却下する必要があります。</translation>
    </message>
    <message>
        <source>The policy “%1” forbids untested changes. Start an instance that can try the change.</source>
        <translation>ポリシー「%1」は未検証の変更を禁止しています。変更を試せるインスタンスを起動してください。</translation>
    </message>
    <message>
        <source>A restart budget applies, so the instances will take turns. To give them the change at once, tick “Emergency”.</source>
        <translation>再起動の上限が適用されるため、インスタンスは順番に切り替わります。すぐに変更を反映するには「緊急」にチェックを入れてください。</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRun</name>
    <message>
        <source>This connection is read-only.</source>
        <translation>この接続は読み取り専用です。</translation>
    </message>
    <message>
        <source>Your token has no write permission on this resource.</source>
        <translation>トークンには、このリソースの書き込み権限がありません。</translation>
    </message>
    <message>
        <source>Another user has just changed this resource.</source>
        <translation>たった今ほかの人が変更しました。</translation>
    </message>
    <message>
        <source>It is not known whether this resource was changed. Review it again.</source>
        <translation>変更されたかどうか不明です: 再確認してください。</translation>
    </message>
    <message>
        <source>The web-hook loses its secret, because nodes never show it. Enter it again afterwards.</source>
        <translation>ノードはシークレットを開示しないため、Web フックのシークレットは失われます。後で入力し直してください。</translation>
    </message>
    <message>
        <source>Its earlier content is no longer known.</source>
        <translation>以前の内容はもうわかりません。</translation>
    </message>
    <message>
        <source>Line %L1: %2</source>
        <extracomment>%1: the number of a line. %2: a warning about it.</extracomment>
        <translation>%L1 行目: %2</translation>
    </message>
    <message>
        <source>The response with the secret was lost. Rotate the token to get a new one.</source>
        <translation>シークレットを含む応答が失われました。トークンをローテーションして新しいものを取得してください。</translation>
    </message>
    <message>
        <source>The resource has changed since your first attempt, and may already contain your change. Check the difference, so that you do not make the change twice.</source>
        <translation>最初の試行の後にリソースが変更されており、あなたの変更が既に含まれている可能性があります。同じ変更を 2 回行わないよう、差分を確認してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::Planners</name>
    <message>
        <source>The token gets a new secret, which is shown only once.</source>
        <translation>トークンには新しいシークレットが発行され、一度だけ表示されます。</translation>
    </message>
    <message>
        <source>If the web-hook had a secret, it is restored without the secret. Enter the secret again afterwards.</source>
        <translation>Web フックにシークレットがあった場合、シークレットなしで復元されます。後で入力し直してください。</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>その後に変更されました。</translation>
    </message>
    <message>
        <source>Its earlier content is not known.</source>
        <translation>以前の内容がわかりません。</translation>
    </message>
    <message>
        <source>Delete the application %1?</source>
        <translation>アプリケーション %1 を削除しますか?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln application(s)?</source>
        <translation>
            <numerusform>アプリケーション %Ln 件を削除しますか?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the host %1 of %2?</source>
        <extracomment>%1: name of a host, %2: name of a service.</extracomment>
        <translation>%2 のホスト %1 を削除しますか?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln host(s)?</source>
        <translation>
            <numerusform>ホスト %Ln 件を削除しますか?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the token %1?</source>
        <translation>トークン %1 を削除しますか?</translation>
    </message>
    <message>
        <source>Delete the schema of %1?</source>
        <translation>%1 のスキーマを削除しますか?</translation>
    </message>
    <message>
        <source>Remove the web-hook %1?</source>
        <translation>Web フック %1 を削除しますか?</translation>
    </message>
    <message numerus="yes">
        <source>Remove %Ln web-hook(s)?</source>
        <translation>
            <numerusform>Web フック %Ln 件を削除しますか?</numerusform>
        </translation>
    </message>
    <message>
        <source>The service %1 has no other hosts, so it will disappear as well.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>サービス %1 にはほかのホストがないため、サービスもなくなります。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) have no other hosts, so they will disappear as well.</source>
        <translation>
            <numerusform>サービス %Ln 件にはほかのホストがないため、一緒になくなります。</numerusform>
        </translation>
    </message>
    <message>
        <source>Hosts that come back before they are deleted are kept.</source>
        <translation>削除される前に復帰したホストは残ります。</translation>
    </message>
    <message>
        <source>Clients no longer find it. If it is still running, it may register itself again.</source>
        <translation>クライアントから見つからなくなります。まだ稼働していれば、再び登録されることがあります。</translation>
    </message>
    <message>
        <source>Clients no longer find them. Those that are still running may register themselves again.</source>
        <translation>クライアントから見つからなくなります。まだ稼働しているものは、再び登録されることがあります。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) stay, and are notified of the deletion.</source>
        <translation>
            <numerusform>Web フック %Ln 件は残り、削除が通知されます。</numerusform>
        </translation>
    </message>
    <message>
        <source>Its users lose access at once. A new token with the same name gets a different secret.</source>
        <translation>使用者はすぐにアクセスできなくなります。同じ名前の新しいトークンは別のシークレットになります。</translation>
    </message>
    <message>
        <source>Its receiver will no longer be notified.</source>
        <translation>受信側には今後何も通知されません。</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>削除されました。</translation>
    </message>
    <message>
        <source>This web-hook has a secret, which nodes never show. Create the new web-hook yourself, and enter the secret there.</source>
        <translation>この Web フックにはシークレットがありますが、ノードはそれを表示しません: 新しい Web フックはシークレットを付けて作成してください。</translation>
    </message>
    <message>
        <source>The resource was changed after it was copied, so both the original and the copy exist.</source>
        <translation>コピーの後に変更されたため、現在は両方が存在します。</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 はすでに存在します。</translation>
    </message>
    <message numerus="yes">
        <source>Undo %Ln change(s)</source>
        <translation>
            <numerusform>%Ln 件の変更を元に戻す</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) undone</source>
        <translation>
            <numerusform>%Ln 件の変更を元に戻しました</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 の復元</translation>
    </message>
    <message>
        <source>%1 was restored</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 を復元しました</translation>
    </message>
    <message>
        <source>Save %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 の保存</translation>
    </message>
    <message>
        <source>%1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 を保存しました</translation>
    </message>
    <message>
        <source>%1 was deleted</source>
        <extracomment>%1: name of a resource.</extracomment>
        <translation>%1 を削除しました</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) deleted</source>
        <extracomment>Number of applications, hosts or web-hooks.</extracomment>
        <translation>
            <numerusform>%Ln 件を削除しました</numerusform>
        </translation>
    </message>
    <message>
        <source>The host has come back, so it is kept.</source>
        <translation>復帰したため、削除しません。</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>%1 の名前を %2 に変更</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <extracomment>Button: changes the name of the resource.</extracomment>
        <translation>名前を変更(&amp;R)</translation>
    </message>
    <message>
        <source>Web-hooks, token rules and the history stay with the old name.</source>
        <translation>Web フック、トークンのルール、履歴は古い名前のまま残ります。</translation>
    </message>
    <message>
        <source>%1 is now called %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>%1 の名前を %2 に変更しました</translation>
    </message>
    <message numerus="yes">
        <source>Take %Ln host(s) out of service</source>
        <translation>
            <numerusform>ホスト %Ln 件の運用を停止</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Put %Ln host(s) back in service</source>
        <translation>
            <numerusform>ホスト %Ln 件の運用を再開</numerusform>
        </translation>
    </message>
    <message>
        <source>Clients do not find a host that is out of service, even if it sends heartbeats or restarts.</source>
        <translation>ハートビートを送信しても再起動しても、このホストはクライアントから見つからなくなります。</translation>
    </message>
    <message>
        <source>&amp;Take Out of Service</source>
        <translation>運用を停止(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Put Back in Service</source>
        <translation>運用を再開(&amp;P)</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) taken out of service</source>
        <translation>
            <numerusform>%Ln 台のホストの運用を停止しました</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) put back in service</source>
        <translation>
            <numerusform>%Ln 台のホストの運用を再開しました</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the policy %1?</source>
        <translation>ポリシー %1 を削除しますか?</translation>
    </message>
    <message>
        <source>This also undoes later changes. Clear the boxes of those that should stay.</source>
        <translation>その後の変更も元に戻ります。残す変更はチェックを外してください。</translation>
    </message>
    <message>
        <source>A floor holds this host, so clients still use it.</source>
        <translation>このホストは下限により保持されており、クライアントがまだ使用しています。</translation>
    </message>
    <message>
        <source>This returns to the last version that worked, and undoes all later changes.</source>
        <translation>最後に正常に動作したバージョンに戻し、それ以降の変更をすべて取り消します。</translation>
    </message>
    <message>
        <source>This change does not fit the stored version. Edit that version instead.</source>
        <translation>この変更は保存済みのバージョンに適用できません。代わりにそのバージョンを編集してください。</translation>
    </message>
    <message>
        <source>A later change has also changed %1. Undo that change first.</source>
        <translation>後の変更でも %1 が変更されています。先にその変更を元に戻してください。</translation>
    </message>
    <message>
        <source>Apply the change of %1 again</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 の変更を再適用</translation>
    </message>
    <message>
        <source>Another change has also changed %1. Use “Merge…” on the page “Changes”.</source>
        <translation>別の変更でも %1 が変更されています。「変更」ページの「マージ…」を使用してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::PoliciesPage</name>
    <message>
        <source>Policies</source>
        <translation>ポリシー</translation>
    </message>
    <message>
        <source>&amp;New Policy…</source>
        <translation>新しいポリシー(&amp;N)…</translation>
    </message>
    <message>
        <source>Name</source>
        <extracomment>Titles of columns: the name of a policy, the paths that it covers, and its main rule.</extracomment>
        <translation>名前</translation>
    </message>
    <message>
        <source>There are no policies yet</source>
        <translation>ポリシーはまだありません</translation>
    </message>
    <message>
        <source>If several policies cover an application or a service, only the most specific one applies.</source>
        <translation>アプリケーションやサービスに複数のポリシーが該当する場合、最も具体的なものだけが適用されます。</translation>
    </message>
    <message>
        <source>Covers</source>
        <translation>対象</translation>
    </message>
    <message>
        <source>Requires</source>
        <translation>要件</translation>
    </message>
    <message>
        <source>A policy protects applications: each change needs a rollout, and perhaps approvals. For services, it sets a floor and a restart budget.</source>
        <translation>ポリシーはアプリケーションを保護します。変更にはロールアウトが必要になり、承認も必須にできます。サービスには下限と再起動の上限を設定します。</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyForm</name>
    <message>
        <source>A number of instances, or a percentage such as 25%.</source>
        <translation>インスタンス数、または 25% のような割合。</translation>
    </message>
    <message>
        <source>Approvals that a change needs</source>
        <translation>変更に必要な承認数</translation>
    </message>
    <message>
        <source>Who may approve</source>
        <translation>承認できるユーザー</translation>
    </message>
    <message>
        <source>Tokens or people, such as “oncall, sso/alice”. By default, each writer of the application may approve.</source>
        <translation>「oncall, sso/alice」のようなトークンまたはユーザー。既定では、アプリケーションに書き込める全員が承認できます。</translation>
    </message>
    <message>
        <source>Who may write in an emergency, besides administrators</source>
        <translation>管理者以外に緊急時に書き込めるユーザー</translation>
    </message>
    <message>
        <source>Shortest bake time in seconds</source>
        <translation>最短の観察時間 (秒)</translation>
    </message>
    <message>
        <source>Largest first step</source>
        <translation>最初のステップの上限</translation>
    </message>
    <message>
        <source>Limit for unavailable instances</source>
        <translation>利用できないインスタンスの上限</translation>
    </message>
    <message>
        <source>Limit for tolerated failures</source>
        <translation>許容する失敗の上限</translation>
    </message>
    <message>
        <source>PromQL query of a metric</source>
        <translation>メトリクスの PromQL クエリ</translation>
    </message>
    <message>
        <source>Highest good value of the metric</source>
        <translation>メトリクスの正常値の上限</translation>
    </message>
    <message>
        <source>Name of the metric</source>
        <translation>メトリクスの名前</translation>
    </message>
    <message>
        <source>Applications or services</source>
        <translation>アプリケーションまたはサービス</translation>
    </message>
    <message>
        <source>A path such as /app/shop, or a prefix such as /app/prod-* or /srv/prod-*. The policy inherits nothing from a wider one.</source>
        <translation>/app/shop などのパス、または /app/prod-* や /srv/prod-* などのプレフィックス。より広いポリシーからは何も継承しません。</translation>
    </message>
    <message>
        <source>Floor</source>
        <translation>下限</translation>
    </message>
    <message>
        <source>A percentage such as 50%. If fewer hosts of a service are alive, discovery keeps listing those that have expired.</source>
        <translation>50% などの割合。稼働中のホストがこれを下回ると、期限切れのホストもディスカバリーに残ります。</translation>
    </message>
    <message>
        <source>They may also start urgent rollouts, which need no approval.</source>
        <translation>承認の不要な至急のロールアウトも開始できます。</translation>
    </message>
    <message>
        <source>Revert a version that most instances refuse</source>
        <translation>過半数のインスタンスが拒否したバージョンを元に戻す</translation>
    </message>
    <message>
        <source>Forbid changes that no instance can try</source>
        <translation>どのインスタンスも試せない変更を禁止する</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>ウェーブ</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>変更する順に並べたサイトのラベル。例: 「eu,us」、「pilot,shop-*」。</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>各ウェーブ後のサイト数</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>「1,10%,100%」のように増えていく数または割合。既定では 1 サイトが 1 ウェーブです。</translation>
    </message>
    <message>
        <source>Apply the Production Preset</source>
        <translation>本番用プリセットを適用</translation>
    </message>
    <message>
        <source>Raises weaker rules. Use it once for your applications, and in a second policy for their services.</source>
        <translation>緩いルールを強化します。アプリケーション用のポリシーと、そのサービス用のポリシーにそれぞれ使用してください。</translation>
    </message>
    <message>
        <source>Restart budget</source>
        <translation>再起動の上限</translation>
    </message>
    <message>
        <source>How many instances of a service may restart or reload for a new version at once: a number, or a percentage such as 25%. The others wait for their turn.</source>
        <translation>新しいバージョンのために同時に再起動または再読み込みできる、サービスのインスタンスの数です。数値か、25% などの割合で指定します。ほかのインスタンスは順番を待ちます。</translation>
    </message>
    <message>
        <source>Services that count for rollouts and reverts</source>
        <translation>ロールアウトと自動復元の判断対象となるサービス</translation>
    </message>
    <message>
        <source>Paths or prefixes, such as “/srv/shop, /srv/prod-*”. Other services get a change at its promotion.</source>
        <translation>「/srv/shop, /srv/prod-*」のようなパスまたはプレフィックスです。その他のサービスは昇格時に変更を受け取ります。</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyLock</name>
    <message>
        <source>Protected</source>
        <extracomment>Beside the name of an application that a policy covers.</extracomment>
        <translation>保護対象</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyTexts</name>
    <message>
        <source>Each change needs a rollout.</source>
        <translation>変更にはロールアウトが必要です。</translation>
    </message>
    <message numerus="yes">
        <source>Each change needs %Ln approval(s).</source>
        <translation>
            <numerusform>変更には %Ln 件の承認が必要です。</numerusform>
        </translation>
    </message>
    <message>
        <source>Only %1 may approve.</source>
        <extracomment>%1: names of tokens or people.</extracomment>
        <translation>承認できるのは %1 だけです。</translation>
    </message>
    <message>
        <source>The bake time is at least %L1 s.</source>
        <translation>観察時間は %L1 秒以上です。</translation>
    </message>
    <message>
        <source>The first step is limited to %1.</source>
        <extracomment>Here and in the next two texts, %1 is a number of instances or a percentage.</extracomment>
        <translation>最初のステップは %1 までです。</translation>
    </message>
    <message>
        <source>Unavailable instances are limited to %1.</source>
        <translation>利用できないインスタンスは %1 までです。</translation>
    </message>
    <message>
        <source>Tolerated failures are limited to %1.</source>
        <translation>許容する失敗は %1 までです。</translation>
    </message>
    <message>
        <source>Rollouts have the waves %1.</source>
        <extracomment>%1: labels of sites, such as &quot;eu,us&quot;.</extracomment>
        <translation>ロールアウトのウェーブは %1 です。</translation>
    </message>
    <message>
        <source>The metric “%1” must not exceed %2.</source>
        <translation>メトリクス「%1」は %2 以下である必要があります。</translation>
    </message>
    <message>
        <source>Untested changes are forbidden.</source>
        <translation>未検証の変更は禁止されています。</translation>
    </message>
    <message>
        <source>A version that most instances refuse is reverted.</source>
        <translation>過半数のインスタンスが拒否したバージョンは元に戻されます。</translation>
    </message>
    <message>
        <source>The floor is %1 percent.</source>
        <extracomment>The floor is the share of a service&apos;s hosts that discovery keeps listing, even if they have expired.</extracomment>
        <translation>下限は %1 パーセントです。</translation>
    </message>
    <message>
        <source>Only administrators may bypass the policy.</source>
        <translation>ポリシーを回避できるのは管理者だけです。</translation>
    </message>
    <message>
        <source>Only administrators and %1 may bypass the policy.</source>
        <translation>ポリシーを回避できるのは管理者と %1 だけです。</translation>
    </message>
    <message>
        <source>The policy “%1” protects this application.</source>
        <translation>ポリシー「%1」がこのアプリケーションを保護しています。</translation>
    </message>
    <message>
        <source>%1% floor</source>
        <extracomment>Here and in the next two texts: what a policy requires, in very few words.</extracomment>
        <translation>下限 %1%</translation>
    </message>
    <message numerus="yes">
        <source>%Ln approval(s)</source>
        <translation>
            <numerusform>承認 %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>Rollouts</source>
        <translation>ロールアウト必須</translation>
    </message>
    <message>
        <source>The other policies have not been read, so it is not known whether protection is lost.</source>
        <translation>ほかのポリシーを読み取れていないため、保護が失われるかどうかは不明です。</translation>
    </message>
    <message>
        <source>%1 loses these rules of the policy “%2”: %3</source>
        <extracomment>%1: a path such as /app/prod-*. %3: sentences such as &quot;Each change needs 2 approvals.&quot;</extracomment>
        <translation>%1 はポリシー「%2」の次のルールを失います: %3</translation>
    </message>
    <message>
        <source>%1 may no longer change %2 in an emergency.</source>
        <extracomment>%1: names of tokens or people. %2: a path such as /app/prod-*.</extracomment>
        <translation>%1 は緊急時に %2 を変更できなくなります。</translation>
    </message>
    <message>
        <source>The restart budget is %1.</source>
        <extracomment>%1: a number of instances or a percentage.</extracomment>
        <translation>再起動の上限は %1 です。</translation>
    </message>
    <message>
        <source>Budget %1</source>
        <extracomment>What a policy requires, in very few words. The restart budget is a number of instances or a percentage.</extracomment>
        <translation>再起動上限 %1</translation>
    </message>
    <message>
        <source>%1% floor, budget %2</source>
        <translation>下限 %1%、再起動上限 %2</translation>
    </message>
    <message>
        <source>Only the instances in %1 count for rollouts and reverts.</source>
        <extracomment>%1: paths of services, such as /srv/prod-*.</extracomment>
        <translation>ロールアウトと自動復元の判断対象は %1 のインスタンスだけです。</translation>
    </message>
</context>
<context>
    <name>nesoi::ProposalReview</name>
    <message>
        <source>Steps: %1 of the instances. Bake time: %2.</source>
        <extracomment>%1: such as &quot;1 → 25% → 100%&quot;; %2: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>ステップ: インスタンスの %1。観察時間: %2。</translation>
    </message>
    <message>
        <source>An instance has %1 to become healthy.</source>
        <extracomment>%1: a duration, such as &quot;60 s&quot;.</extracomment>
        <translation>インスタンスは %1 以内に正常になる必要があります。</translation>
    </message>
    <message>
        <source>The sites take these steps in waves: %1.</source>
        <extracomment>%1: names of sites, such as &quot;eu → us&quot;.</extracomment>
        <translation>各サイトはウェーブごとにこれらのステップを進めます: %1。</translation>
    </message>
    <message>
        <source>The waves reach %1 of the sites.</source>
        <extracomment>%1: such as &quot;1 → 10% → 100%&quot;.</extracomment>
        <translation>ウェーブはサイトの %1 に届きます。</translation>
    </message>
    <message>
        <source>This metric must not exceed %L1: %2</source>
        <extracomment>%1: a number; %2: a query for Prometheus.</extracomment>
        <translation>次のメトリクスは %L1 以下である必要があります: %2</translation>
    </message>
    <message>
        <source>Instances that have refused this version try it again.</source>
        <translation>このバージョンを拒否したインスタンスが再試行します。</translation>
    </message>
    <message>
        <source>The first step changes all instances with the label %1, instead of one canary.</source>
        <translation>最初のステップで、カナリア 1 個ではなくラベル %1 の全インスタンスが変更されます。</translation>
    </message>
    <message>
        <source>All instances get the change in one step, without a canary.</source>
        <translation>カナリアなしで、全インスタンスが 1 ステップで変更されます。</translation>
    </message>
    <message>
        <source>The first step changes %1 of the instances, instead of one canary.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>最初のステップで、カナリア 1 個ではなくインスタンスのうち %1 が変更されます。</translation>
    </message>
    <message>
        <source>There is no bake time, so a failure that takes a moment is not rolled back.</source>
        <translation>観察時間がないため、少し遅れて起きる障害はロールバックされません。</translation>
    </message>
    <message>
        <source>Each step is watched for only %1.</source>
        <extracomment>%1: a duration, such as &quot;5 s&quot;.</extracomment>
        <translation>各ステップの観察は %1 だけです。</translation>
    </message>
    <message>
        <source>In each service, %1 of the instances may be unavailable at the same time.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>各サービスで、インスタンスのうち %1 が同時に利用できなくなる可能性があります。</translation>
    </message>
    <message>
        <source>After the first step, %1 of the instances may fail without a rollback.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>最初のステップの後は、インスタンスのうち %1 が失敗してもロールバックされません。</translation>
    </message>
    <message>
        <source>The rollout may leave out %1 of the sites if they cannot be reached.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>到達できないサイトは %1 まで除外できます。</translation>
    </message>
    <message>
        <source>If no instance can try the change, it is stored untested, like a direct write.</source>
        <translation>変更を試せるインスタンスがない場合は直接の書き込みと同様に、未検証のまま保存されます。</translation>
    </message>
    <message>
        <source>Urgent rollout: it skips the approvals, the metric and the minimum bake time of the policy.</source>
        <translation>至急のロールアウト: ポリシーの承認、メトリクス、最短観察時間を省略します。</translation>
    </message>
    <message>
        <source>You cannot approve on a read-only connection.</source>
        <translation>読み取り専用の接続では承認できません。</translation>
    </message>
    <message>
        <source>Another person must approve your change.</source>
        <translation>自分の変更は別の人が承認する必要があります。</translation>
    </message>
    <message>
        <source>You have approved this change.</source>
        <translation>この変更は承認済みです。</translation>
    </message>
    <message>
        <source>Sign in to approve this change.</source>
        <translation>この変更を承認するにはサインインしてください。</translation>
    </message>
    <message>
        <source>You are not an approver. Ask one of these: %1</source>
        <extracomment>%1: names of tokens or persons.</extracomment>
        <translation>承認者ではありません。次のいずれかに依頼してください: %1</translation>
    </message>
    <message>
        <source>To approve, you need write permission on the application.</source>
        <translation>承認するには、アプリケーションの書き込み権限が必要です。</translation>
    </message>
    <message>
        <source>These instances may pass without loading the file: %1.</source>
        <translation>次のインスタンスはファイルを読み込まずに合格する可能性があります: %1。</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>次のサイトには稼働中のインスタンスがありません: %1。</translation>
    </message>
    <message>
        <source>These services get the change untested: %1.</source>
        <translation>次のサービスには未テストのまま変更が適用されます: %1。</translation>
    </message>
    <message>
        <source>No instance can try these patches: %1.</source>
        <translation>次のパッチを試せるインスタンスがありません: %1。</translation>
    </message>
    <message>
        <source>No instance can try the change now, so it fails if it is approved. Wait until one is back.</source>
        <translation>現在この変更を試せるインスタンスがないため、承認すると失敗します。インスタンスが復帰するまでお待ちください。</translation>
    </message>
    <message>
        <source>No instance could try the change when it was proposed.</source>
        <translation>提案の時点で、この変更を試せるインスタンスはありませんでした。</translation>
    </message>
    <message>
        <source>A restart of these instances interrupts their services: %1.</source>
        <translation>次のインスタンスを再起動すると、サービスが中断されます: %1。</translation>
    </message>
    <message>
        <source>These instances are out of service, and get the change without trying it: %1.</source>
        <translation>次のインスタンスはサービス停止中のため、変更を試さずに受け取ります: %1。</translation>
    </message>
    <message>
        <source>The change pins values that %1 has stored for these secrets: %2.</source>
        <translation>この変更は、%1 が次のシークレットに保存した値を固定します: %2。</translation>
    </message>
</context>
<context>
    <name>nesoi::ProviderPane</name>
    <message>
        <source>Issuer</source>
        <extracomment>The URL of an OpenID provider.</extracomment>
        <translation>発行者</translation>
    </message>
    <message>
        <source>Client ID</source>
        <translation>クライアント ID</translation>
    </message>
    <message>
        <source>Scopes</source>
        <translation>スコープ</translation>
    </message>
    <message>
        <source>CA file</source>
        <translation>CA ファイル</translation>
    </message>
    <message>
        <source>only for a private CA</source>
        <translation>プライベート CA の場合のみ</translation>
    </message>
    <message>
        <source>Open this page in your browser, and confirm the code.</source>
        <translation>このページをブラウザーで開き、コードを確認してください。</translation>
    </message>
    <message>
        <source>Open Page</source>
        <translation>ページを開く</translation>
    </message>
    <message>
        <source>only if the provider needs one</source>
        <translation>プロバイダーが必要とする場合のみ</translation>
    </message>
    <message>
        <source>Client secret</source>
        <translation>クライアントシークレット</translation>
    </message>
    <message>
        <source>Token name</source>
        <translation>トークン名</translation>
    </message>
    <message>
        <source>only to choose among several tokens</source>
        <translation>複数のトークンから選ぶ場合のみ</translation>
    </message>
</context>
<context>
    <name>nesoi::RemoveNodeDialog</name>
    <message>
        <source>Remove the node %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>ノード %1 を削除しますか?</translation>
    </message>
    <message>
        <source>Never remove a node that is still running behind a network partition, or both sides will have a majority.</source>
        <translation>ネットワーク分断の向こうで稼働中のノードは削除しないでください。両側が過半数を持つことになります。</translation>
    </message>
    <message>
        <source>The node will no longer count towards the majority, unless it returns.</source>
        <translation>復帰しない限り、このノードは過半数の計算に含まれなくなります。</translation>
    </message>
    <message>
        <source>You are connected to a node that is cut off, so the nodes that seem dead may be running.</source>
        <translation>孤立したノードに接続しているため、停止して見えるノードが稼働している可能性があります。</translation>
    </message>
    <message>
        <source>&amp;Remove Node</source>
        <translation>ノードを削除(&amp;R)</translation>
    </message>
    <message>
        <source>The node %1 was removed.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>ノード %1 を削除しました。</translation>
    </message>
    <message>
        <source>You cannot remove the node, because this connection is read-only.</source>
        <translation>この接続は読み取り専用のため、ノードを削除できません。</translation>
    </message>
    <message>
        <source>Only an administrator can remove the node.</source>
        <translation>ノードを削除できるのは管理者だけです。</translation>
    </message>
    <message>
        <source>To remove the node, connect to a node of release 0.2.0 or later.</source>
        <translation>ノードを削除するには、リリース 0.2.0 以降のノードに接続してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::RenameDialog</name>
    <message>
        <source>Rename %1</source>
        <extracomment>%1: name of an application, a host or a web-hook.</extracomment>
        <translation>%1 の名前の変更</translation>
    </message>
    <message>
        <source>&amp;New name</source>
        <translation>新しい名前(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <extracomment>Button: shows what the new name changes, before anything is sent.</extracomment>
        <translation>確認(&amp;R)…</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestDialog</name>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>履歴に残す理由 (任意)</translation>
    </message>
    <message>
        <source>The request may have succeeded. It is safe to repeat it.</source>
        <translation>リクエストは成功した可能性があります。再実行しても問題ありません。</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestQueue</name>
    <message>
        <source>The response of the node is incomplete.</source>
        <translation>ノードの応答が不完全です。</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceBrowser</name>
    <message>
        <source>Select a single one to see its content.</source>
        <translation>内容を見るには 1 つだけ選択してください。</translation>
    </message>
    <message>
        <source>Dupl&amp;icate…</source>
        <translation>複製(&amp;D)…</translation>
    </message>
    <message>
        <source>R&amp;ename…</source>
        <translation>名前を変更(&amp;E)…</translation>
    </message>
    <message>
        <source>De&amp;lete…</source>
        <translation>削除(&amp;L)…</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>インポート(&amp;I)…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>エクスポート(&amp;X)…</translation>
    </message>
    <message>
        <source>&amp;Filter the List</source>
        <extracomment>Moves the focus to the field that filters the list.</extracomment>
        <translation>リストを絞り込む(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Switch Between List and Text</source>
        <extracomment>Moves the focus between the list and the text beside or below it.</extracomment>
        <translation>リストとテキストを切り替える(&amp;S)</translation>
    </message>
    <message>
        <source>Cop&amp;y to Another Cluster…</source>
        <extracomment>Copies a resource, after the user has chosen the cluster and seen the difference.</extracomment>
        <translation>別のクラスターにコピー(&amp;Y)…</translation>
    </message>
    <message>
        <source>Compare These Applications</source>
        <translation>これらのアプリケーションを比較</translation>
    </message>
    <message>
        <source>Compare With Another Application…</source>
        <translation>別のアプリケーションと比較…</translation>
    </message>
    <message>
        <source>An export leaves out the web-hooks for a prefix. Only a backup keeps them.</source>
        <translation>プレフィックスの Web フックはエクスポートに含まれません。バックアップにのみ保存されます。</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceCommands</name>
    <message>
        <source>Application</source>
        <translation>アプリケーション</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>サービス</translation>
    </message>
    <message>
        <source>Host of %1</source>
        <extracomment>%1 is the name of a service.</extracomment>
        <translation>%1 のホスト</translation>
    </message>
    <message>
        <source>Web-hook of %1</source>
        <extracomment>%1 is the name of an application or a service.</extracomment>
        <translation>%1 の Web フック</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>ノード</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceEditor</name>
    <message>
        <source>The path was copied.</source>
        <translation>パスをコピーしました。</translation>
    </message>
    <message>
        <source>The command that reads it was copied.</source>
        <translation>読み取りのコマンドをコピーしました。</translation>
    </message>
    <message>
        <source>The command that writes it was copied.</source>
        <translation>書き込みのコマンドをコピーしました。</translation>
    </message>
    <message>
        <source>JSON of %1</source>
        <translation>%1 の JSON</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>再試行</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 はありません</translation>
    </message>
    <message>
        <source>It may have been deleted.</source>
        <translation>削除された可能性があります。</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 を読み込めませんでした</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>While a resource is being read. %1: its path.</extracomment>
        <translation>%1 を読み込み中…</translation>
    </message>
    <message>
        <source>Saving…</source>
        <extracomment>Beside the name of a resource: its changes are being sent to the node.</extracomment>
        <translation>保存中…</translation>
    </message>
    <message>
        <source>Edited</source>
        <extracomment>Beside the name of a resource: it has unsaved changes.</extracomment>
        <translation>編集済み</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <extracomment>Shows the changes to a resource before they are sent.</extracomment>
        <translation>保存(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <translation>変更を破棄(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges the user&apos;s own changes with those that another user made meanwhile.</extracomment>
        <translation>マージ(&amp;M)…</translation>
    </message>
    <message>
        <source>Show What &amp;Changed Elsewhere</source>
        <translation>ほかでの変更を表示(&amp;C)</translation>
    </message>
    <message>
        <source>Copy Pat&amp;h</source>
        <translation>パスをコピー(&amp;H)</translation>
    </message>
    <message>
        <source>Copy as curl (&amp;GET)</source>
        <extracomment>curl is a program; GET is an HTTP method.</extracomment>
        <translation>curl (GET) としてコピー(&amp;G)</translation>
    </message>
    <message>
        <source>Copy as curl (PUT)</source>
        <extracomment>curl is a program; PUT is an HTTP method.</extracomment>
        <translation>curl (PUT) としてコピー(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Read Again</source>
        <translation>再読み込み(&amp;R)</translation>
    </message>
    <message>
        <source>Save…</source>
        <extracomment>Button: shows the changes to a resource before they are sent.</extracomment>
        <translation>保存…</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent (%1)</source>
        <translation>送信する前に差分を表示します (%1)</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>破棄</translation>
    </message>
    <message>
        <source>Reverts to the version stored on the node. You can undo this.</source>
        <translation>ノード上の内容に戻します。元に戻すこともできます</translation>
    </message>
    <message>
        <source>More</source>
        <extracomment>Button: opens a menu with more actions.</extracomment>
        <translation>その他</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <extracomment>Shows all versions of a resource.</extracomment>
        <translation>履歴(&amp;H)</translation>
    </message>
    <message>
        <source>Schema</source>
        <extracomment>Tab: the JSON Schema of an application.</extracomment>
        <translation>スキーマ</translation>
    </message>
    <message>
        <source>Propose…</source>
        <extracomment>Button: shows a change, and then asks other people to approve it.</extracomment>
        <translation>提案…</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceForm</name>
    <message>
        <source>The form cannot show this text, because it is not valid JSON. Correct the text first.</source>
        <translation>このテキストは有効な JSON ではないため、フォームに表示できません。先にテキストを修正してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceHeader</name>
    <message>
        <source>Updated %1</source>
        <extracomment>When a resource was last written. %1: such as &quot;3 minutes ago&quot;.</extracomment>
        <translation>更新: %1</translation>
    </message>
    <message>
        <source>Changed by %1</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>変更者: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceList</name>
    <message>
        <source>%1 of %2</source>
        <comment>Counts of resources: those that match, all</comment>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Nothing matches “%1”</source>
        <extracomment>%1: the text in the filter field.</extracomment>
        <translation>「%1」に一致するものはありません</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>未接続</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>すべて表示</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>この接続は読み取り専用です</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>アクセス権なし</translation>
    </message>
    <message>
        <source>None that you have permission to read</source>
        <translation>読み取れるものはありません</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceOperations</name>
    <message>
        <source>Duplicate Application</source>
        <translation>アプリケーションの複製</translation>
    </message>
    <message>
        <source>New Application</source>
        <translation>新しいアプリケーション</translation>
    </message>
    <message>
        <source>Duplicate Host</source>
        <translation>ホストの複製</translation>
    </message>
    <message>
        <source>New Host</source>
        <translation>新しいホスト</translation>
    </message>
    <message>
        <source>Duplicate Web-hook</source>
        <translation>Web フックの複製</translation>
    </message>
    <message>
        <source>New Web-hook</source>
        <translation>新しい Web フック</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名前(&amp;N)</translation>
    </message>
    <message>
        <source>%1 was created</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 を作成しました</translation>
    </message>
    <message>
        <source>New Service</source>
        <translation>新しいサービス</translation>
    </message>
    <message>
        <source>Name of the &amp;service</source>
        <translation>サービスの名前(&amp;S)</translation>
    </message>
    <message>
        <source>Its first &amp;host</source>
        <extracomment>Label of a field, in a dialog that also asks for the name of the service.</extracomment>
        <translation>最初のホスト(&amp;H)</translation>
    </message>
    <message>
        <source>New Token</source>
        <translation>新しいトークン</translation>
    </message>
    <message>
        <source>Your unsent changes are deleted as well. Undo cannot restore them.</source>
        <translation>未送信の変更も削除されます。これは元に戻せません。</translation>
    </message>
    <message>
        <source>New Policy</source>
        <translation>新しいポリシー</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceWriter</name>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the token is yours, rotate it to get a secret.</source>
        <extracomment>%1: path of a token.</extracomment>
        <translation>%1 は既に存在します。このリクエストが 2 回届いた可能性があります。自分のトークンであれば、ローテーションしてシークレットを取得してください。</translation>
    </message>
    <message>
        <source>The same change is already in the history, followed by another one. Check the history before you send it again.</source>
        <translation>同じ変更が既に履歴にあり、その後に別の変更があります。再送信する前に履歴を確認してください。</translation>
    </message>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the web-hook is yours, open it and enter its secret again.</source>
        <extracomment>%1: path of a web-hook.</extracomment>
        <translation>%1 は既に存在します。このリクエストが 2 回届いた可能性があります。自分の Web フックであれば、開いてシークレットを入力し直してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::RightsNotice</name>
    <message>
        <source>Your token has permission to read only some applications.</source>
        <translation>お使いのトークンでは一部のアプリケーションしか読み取れません。</translation>
    </message>
    <message>
        <source>Your token does not have permission to read applications.</source>
        <translation>お使いのトークンではアプリケーションを読み取れません。</translation>
    </message>
    <message>
        <source>Your token has permission to read only some services.</source>
        <translation>お使いのトークンでは一部のサービスしか読み取れません。</translation>
    </message>
    <message>
        <source>Your token does not have permission to read services.</source>
        <translation>お使いのトークンではサービスを読み取れません。</translation>
    </message>
    <message>
        <source>Your token has permission to read only some web-hooks.</source>
        <translation>お使いのトークンでは一部の Web フックしか読み取れません。</translation>
    </message>
    <message>
        <source>Your token does not have permission to read web-hooks.</source>
        <translation>お使いのトークンでは Web フックを読み取れません。</translation>
    </message>
    <message>
        <source>Your token has permission to read only some resources.</source>
        <translation>お使いのトークンでは一部のリソースしか読み取れません。</translation>
    </message>
    <message>
        <source>Your token does not have permission to read any resource.</source>
        <translation>お使いのトークンではどのリソースも読み取れません。</translation>
    </message>
    <message>
        <source>Your token has permission to read only a part of %1.</source>
        <extracomment>%1 is a path such as /srv/shop.</extracomment>
        <translation>お使いのトークンでは %1 の一部しか読み取れません。</translation>
    </message>
    <message>
        <source>Your token does not have permission to read %1.</source>
        <translation>お使いのトークンでは %1 を読み取れません。</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>サインイン…</translation>
    </message>
    <message>
        <source>Use Another Token…</source>
        <translation>別のトークンを使用…</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutFields</name>
    <message>
        <source>Steps</source>
        <translation>ステップ</translation>
    </message>
    <message>
        <source>How many instances have the change after each step, as increasing counts or percentages.</source>
        <translation>各ステップの後に変更が適用されているインスタンスの数です: 個数または割合を昇順で指定します。</translation>
    </message>
    <message>
        <source>Canary label</source>
        <translation>カナリアのラベル</translation>
    </message>
    <message>
        <source>The instances with this label get the change first.</source>
        <translation>このラベルのインスタンスに最初に変更が適用されます。</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>ウェーブ</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>変更する順に並べたサイトのラベル。例: 「eu,us」、「pilot,shop-*」。</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>各ウェーブ後のサイト数</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>「1,10%,100%」のように増えていく数または割合。既定では 1 サイトが 1 ウェーブです。</translation>
    </message>
    <message>
        <source>Bake time in seconds</source>
        <extracomment>How long the instances of a rollout&apos;s step must stay healthy.</extracomment>
        <translation>観察時間 (秒)</translation>
    </message>
    <message>
        <source>How long the instances of a step must stay healthy.</source>
        <translation>各ステップのインスタンスが正常であり続ける必要のある時間です。</translation>
    </message>
    <message>
        <source>Timeout in seconds</source>
        <translation>タイムアウト (秒)</translation>
    </message>
    <message>
        <source>How long an instance may take to become healthy with the change.</source>
        <translation>変更後、インスタンスが正常になるまで待つ時間です。</translation>
    </message>
    <message>
        <source>any</source>
        <extracomment>In a list of labels of instances: the rollout begins with no special label.</extracomment>
        <translation>指定なし</translation>
    </message>
    <message>
        <source>automatic</source>
        <extracomment>In the empty field for a timeout: the cluster chooses it.</extracomment>
        <translation>自動</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>In the empty field for the waves of a rollout.</extracomment>
        <translation>なし</translation>
    </message>
    <message>
        <source>The policy requires a bake time of at least %L1 s.</source>
        <translation>ポリシーにより %L1 秒以上の観察時間が必要です。</translation>
    </message>
    <message>
        <source>Correct the field “%1”. %2</source>
        <extracomment>%1: title of a field. %2: a sentence that explains it.</extracomment>
        <translation>「%1」の入力を修正してください。%2</translation>
    </message>
    <message>
        <source>Add Wave</source>
        <extracomment>Button: opens a list of labels. The chosen one becomes the next wave of a rollout.</extracomment>
        <translation>ウェーブを追加</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>%1: title of a field. %2: its value.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No running instance is known in these waves: %1</source>
        <extracomment>%1: one or more labels.</extracomment>
        <translation>次のウェーブには実行中のインスタンスが見つかりません: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutMetrics</name>
    <message>
        <source>not measured yet</source>
        <translation>未測定</translation>
    </message>
    <message>
        <source>latest value %L1</source>
        <translation>最新の値 %L1</translation>
    </message>
    <message>
        <source>no value (%1)</source>
        <extracomment>Of a metric. %1: English text that says why.</extracomment>
        <translation>値なし (%1)</translation>
    </message>
    <message>
        <source>worst value %L1</source>
        <translation>最も悪い値 %L1</translation>
    </message>
    <message>
        <source>lower limit %L1</source>
        <translation>下限 %L1</translation>
    </message>
    <message>
        <source>upper limit %L1</source>
        <translation>上限 %L1</translation>
    </message>
    <message>
        <source>below the limit</source>
        <translation>下限を下回っています</translation>
    </message>
    <message>
        <source>above the limit</source>
        <translation>上限を超えています</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutPlans</name>
    <message>
        <source>Promote the rollout of %1</source>
        <translation>%1 のロールアウトの昇格</translation>
    </message>
    <message>
        <source>Promote</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>昇格</translation>
    </message>
    <message>
        <source>All instances get the change at once. It will no longer be rolled back if one of them fails.</source>
        <translation>すべてのインスタンスに一斉に変更を適用します。失敗するインスタンスがあっても、ロールバックされなくなります。</translation>
    </message>
    <message>
        <source>Abort the rollout of %1</source>
        <translation>%1 のロールアウトの中止</translation>
    </message>
    <message>
        <source>Abort Rollout</source>
        <translation>ロールアウトを中止</translation>
    </message>
    <message>
        <source>Only the instances that are trying the change are rolled back. The application stays as it is.</source>
        <translation>変更を試用中のインスタンスだけがロールバックされます。アプリケーションは変わりません。</translation>
    </message>
    <message>
        <source>Healthy instances are rolled back in batches, so that the service stays available.</source>
        <translation>サービスを止めないよう、正常なインスタンスはバッチごとにロールバックされます。</translation>
    </message>
    <message>
        <source>Approve the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>%1 の変更を承認</translation>
    </message>
    <message>
        <source>Reject the change of %1</source>
        <translation>%1 の変更を却下</translation>
    </message>
    <message>
        <source>Approve</source>
        <translation>承認</translation>
    </message>
    <message>
        <source>Reject</source>
        <translation>却下</translation>
    </message>
    <message>
        <source>The rollout starts as soon as the change has all its approvals.</source>
        <translation>必要な承認がそろい次第、ロールアウトが開始されます。</translation>
    </message>
    <message>
        <source>The proposal ends, and its author sees your reason.</source>
        <translation>提案は終了し、提案者に理由が表示されます。</translation>
    </message>
    <message>
        <source>Hurry the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>%1 の変更を今すぐ適用</translation>
    </message>
    <message>
        <source>Give It to All Now</source>
        <translation>すべてに今すぐ適用</translation>
    </message>
    <message>
        <source>All instances get the stored version at once, so the service may be interrupted. This is an emergency write.</source>
        <translation>すべてのインスタンスに保存済みのバージョンが同時に適用されるため、サービスが中断する可能性があります。これは緊急の書き込みです。</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>その後に変更されました。</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutStepBars</name>
    <message numerus="yes">
        <source>Step %L1: %Ln instance(s)</source>
        <translation>
            <numerusform>ステップ %L1: %Ln インスタンス</numerusform>
        </translation>
    </message>
    <message>
        <source>The progress of this step is not known, because not all of its hosts were read.</source>
        <translation>読み込まれていないホストがあるため、このステップの進捗は不明です。</translation>
    </message>
    <message>
        <source>Instances that are healthy with the change: %L1 of %L2.</source>
        <translation>変更後も正常なインスタンス: %L1 / %L2。</translation>
    </message>
    <message>
        <source>Waiting for the leader to confirm the step.</source>
        <translation>リーダーによるステップの確認を待っています。</translation>
    </message>
    <message>
        <source>Bake time left: about %1.</source>
        <extracomment>%1: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>残りの観察時間: 約 %1。</translation>
    </message>
    <message>
        <source>%1 (lost)</source>
        <extracomment>%1: name of a site, such as a data centre, that cannot be reached.</extracomment>
        <translation>%1 (到達不能)</translation>
    </message>
    <message>
        <source>no site</source>
        <extracomment>Caption of the step of a rollout whose instances belong to no site, such as a data centre.</extracomment>
        <translation>サイトなし</translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln instance(s)</source>
        <extracomment>Caption of a step of a rollout. %1: names of sites.</extracomment>
        <translation>
            <numerusform>%1: %Ln 個のインスタンス</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutView</name>
    <message>
        <source>Skipped because not alive: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>稼働していないためスキップ: %1</translation>
    </message>
    <message>
        <source>Skipped because nesoi is too old: %1</source>
        <translation>nesoi が古すぎるためスキップ: %1</translation>
    </message>
    <message>
        <source>Skipped because it does not reload: %1</source>
        <translation>再読み込みしないためスキップ: %1</translation>
    </message>
    <message>
        <source>Skipped: %1</source>
        <translation>スキップ: %1</translation>
    </message>
    <message>
        <source>%1 has failed. %2</source>
        <extracomment>%1: name of a host; %2: a sentence about it, such as &quot;Its check fails since the change.&quot;</extracomment>
        <translation>%1 が失敗しました。%2</translation>
    </message>
    <message>
        <source>The rollout has not changed the application.</source>
        <translation>ロールアウトはアプリケーションを変更していません。</translation>
    </message>
    <message>
        <source>Rollout in step %1 of %2</source>
        <translation>ロールアウト中: ステップ %1 / %2</translation>
    </message>
    <message>
        <source>Being promoted</source>
        <extracomment>State of a rollout: its change is about to be stored for all instances.</extracomment>
        <translation>昇格中</translation>
    </message>
    <message>
        <source>Promoted</source>
        <extracomment>State of a rollout: its change was stored for all instances.</extracomment>
        <translation>昇格済み</translation>
    </message>
    <message>
        <source>The change was stored.</source>
        <translation>変更を保存しました。</translation>
    </message>
    <message>
        <source>Rolled back in step %1 of %2</source>
        <extracomment>State of a rollout: an instance has failed, so the change was withdrawn.</extracomment>
        <translation>ステップ %1 / %2 でロールバック</translation>
    </message>
    <message>
        <source>Aborted in step %1 of %2</source>
        <translation>ステップ %1 / %2 で中止</translation>
    </message>
    <message>
        <source>Superseded in step %1 of %2</source>
        <translation>ステップ %1 / %2 で別の変更により終了</translation>
    </message>
    <message>
        <source>Another change to the application has ended the rollout.</source>
        <translation>アプリケーションへの別の変更により、ロールアウトは終了しました。</translation>
    </message>
    <message>
        <source>This node is too old for rollouts and schemas</source>
        <translation>このノードは古いため、ロールアウトとスキーマに対応していません</translation>
    </message>
    <message>
        <source>Upgrade all nodes to use them.</source>
        <translation>使用するには、すべてのノードをアップグレードしてください。</translation>
    </message>
    <message>
        <source>The rollout cannot be read</source>
        <translation>ロールアウトを読み込めません</translation>
    </message>
    <message>
        <source>Your token does not have permission to read it.</source>
        <translation>お使いのトークンでは読み取れません。</translation>
    </message>
    <message>
        <source>Started by %1, %2.</source>
        <extracomment>About a rollout. %1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>%1 が %2 に開始しました。</translation>
    </message>
    <message>
        <source>Roll Out…</source>
        <extracomment>Gives the edited configuration to the instances, step by step.</extracomment>
        <translation>ロールアウト…</translation>
    </message>
    <message>
        <source>Gives your edits to a few instances first, if no other rollout is running</source>
        <translation>ほかのロールアウトが実行中でなければ、編集内容をまず少数のインスタンスに適用します</translation>
    </message>
    <message>
        <source>Promote…</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>昇格…</translation>
    </message>
    <message>
        <source>Abort…</source>
        <translation>中止…</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>元に戻す…</translation>
    </message>
    <message>
        <source>Edit This Change</source>
        <translation>この変更を編集</translation>
    </message>
    <message>
        <source>Some instances are trying another configuration. Saving a change ends the rollout.</source>
        <translation>一部のインスタンスが別の設定を試用中です。変更を保存すると、ロールアウトは終了します。</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>表示する</translation>
    </message>
    <message>
        <source>Save or discard your edits first.</source>
        <translation>先に編集内容を保存するか破棄してください。</translation>
    </message>
    <message>
        <source>This rollout has ended.</source>
        <translation>このロールアウトは終了しています。</translation>
    </message>
    <message>
        <source>Skipped because out of service: %1</source>
        <translation>運用停止中のためスキップ: %1</translation>
    </message>
    <message>
        <source>Skipped because stopped: %1</source>
        <translation>停止されたためスキップ: %1</translation>
    </message>
    <message>
        <source>Not rolled back yet: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>ロールバック未完了: %1</translation>
    </message>
    <message>
        <source>Failed, but tolerated: %1</source>
        <extracomment>%1: names of hosts. The rollout has continued in spite of their failure.</extracomment>
        <translation>失敗しましたが許容: %1</translation>
    </message>
    <message>
        <source>Cannot show that the file was loaded: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>ファイルの読み込みを確認できません: %1</translation>
    </message>
    <message>
        <source>Not in batches because nesoi is too old: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>nesoi が古すぎるためバッチの対象外: %1</translation>
    </message>
    <message>
        <source>A node is too old for batches, so all instances of a step change at once.</source>
        <translation>バッチに対応していない古いノードがあるため、ステップ内のすべてのインスタンスが同時に切り替わります。</translation>
    </message>
    <message>
        <source>Skipped because its token may not read the application: %1</source>
        <translation>トークンにアプリケーションの読み取り権限がないためスキップ: %1</translation>
    </message>
    <message>
        <source>Another change has superseded the proposal</source>
        <translation>別の変更により提案は無効になりました</translation>
    </message>
    <message>
        <source>The rollout could not start</source>
        <translation>ロールアウトを開始できませんでした</translation>
    </message>
    <message>
        <source>Rejected by %1</source>
        <translation>%1 が却下しました</translation>
    </message>
    <message>
        <source>Stored untested, because no instance could try the change</source>
        <translation>変更を試せるインスタンスがないため、未検証のまま保存されました</translation>
    </message>
    <message>
        <source>Waiting for the leader to start the rollout</source>
        <translation>リーダーによるロールアウトの開始を待っています</translation>
    </message>
    <message>
        <source>Waiting for approval (%L1 of %L2)</source>
        <extracomment>%1: how many approvals a change has; %2: how many it needs.</extracomment>
        <translation>承認待ち (%L1 / %L2)</translation>
    </message>
    <message>
        <source>Approved by %1.</source>
        <translation>%1 が承認しました。</translation>
    </message>
    <message>
        <source>Proposed by %1, %2.</source>
        <extracomment>%1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>%1 が %2 に提案しました。</translation>
    </message>
    <message>
        <source>Approve…</source>
        <translation>承認…</translation>
    </message>
    <message>
        <source>Reject…</source>
        <translation>却下…</translation>
    </message>
    <message>
        <source>Skipped because the site cannot be reached: %1</source>
        <translation>サイトに到達できないためスキップ: %1</translation>
    </message>
    <message>
        <source>The site %1 could not be reached in time. Check its connection, and roll out again.</source>
        <extracomment>%1: name of a site, such as a data centre.</extracomment>
        <translation>サイト %1 に時間内に到達できませんでした。接続を確認して、もう一度ロールアウトしてください。</translation>
    </message>
    <message>
        <source>Lost sites: %1</source>
        <extracomment>%1: names of sites, such as data centres, that cannot be reached.</extracomment>
        <translation>到達できないサイト: %1</translation>
    </message>
    <message>
        <source>Skipped because the policy does not name its service: %1</source>
        <translation>ポリシーにサービスが指定されていないためスキップ: %1</translation>
    </message>
    <message>
        <source>Reason for the change: %1</source>
        <translation>変更の理由: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutWatch</name>
    <message>
        <source>Showing this rollout requires a newer release of the console.</source>
        <translation>より新しいコンソールが必要です。</translation>
    </message>
</context>
<context>
    <name>nesoi::RunningDiff</name>
    <message>
        <source>Before</source>
        <translation>変更前</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>現在</translation>
    </message>
    <message>
        <source>With the rollout</source>
        <translation>ロールアウト後</translation>
    </message>
    <message>
        <source>Works (%1)</source>
        <extracomment>Titles of two versions of a configuration. %1: the name of the version, such as 3f9c2ab.</extracomment>
        <translation>正常に動作 (%1)</translation>
    </message>
    <message>
        <source>Running (%1)</source>
        <translation>実行中 (%1)</translation>
    </message>
    <message>
        <source>Stored (%1)</source>
        <translation>保存済み (%1)</translation>
    </message>
</context>
<context>
    <name>nesoi::SaveWatch</name>
    <message>
        <source>Your change of %1 was saved only on a node that is cut off or down</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 の変更は、切り離されたか停止したノードにのみ保存されました</translation>
    </message>
    <message>
        <source>Your change of %1 was overwritten by a write that had not seen it</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 の変更が、それを認識していない書き込みによって上書きされました</translation>
    </message>
    <message>
        <source>The console has kept your edit.</source>
        <translation>コンソールは編集内容を保持しています。</translation>
    </message>
    <message>
        <source>Apply Again…</source>
        <extracomment>Button: reviews a change again that has not reached the cluster.</extracomment>
        <translation>再適用…</translation>
    </message>
</context>
<context>
    <name>nesoi::SearchPage</name>
    <message>
        <source>&amp;Stop</source>
        <extracomment>Button: stops a search.</extracomment>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Search</source>
        <translation>検索(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Replace…</source>
        <translation>置き換え(&amp;R)…</translation>
    </message>
    <message>
        <source>Searched up to %1…</source>
        <extracomment>Progress of a search. %1: path of a resource.</extracomment>
        <translation>%1 より後を検索中…</translation>
    </message>
    <message>
        <source>There may be more results: the search stopped at %1.</source>
        <translation>ほかにもあるかもしれません: 検索は %1 で終わりました。</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>検索中…</translation>
    </message>
    <message>
        <source>The search has failed</source>
        <translation>検索に失敗しました</translation>
    </message>
    <message>
        <source>Which resources contain a text?</source>
        <translation>どのリソースに文字列があるかを調べます</translation>
    </message>
    <message>
        <source>Search for a host name, for example. You can replace the text everywhere, and undo the replacement.</source>
        <translation>たとえばホスト名です。すべてまとめて置き換えることができ、それを元に戻すこともできます。</translation>
    </message>
    <message>
        <source>No resource contains “%1”</source>
        <translation>「%1」を含むリソースはありません</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>検索</translation>
    </message>
    <message>
        <source>Text in configurations, endpoints, web-hooks…</source>
        <translation>設定、エンドポイント、Web フックなどの文字列…</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>検索する文字列</translation>
    </message>
    <message>
        <source>Where to search</source>
        <translation>検索する範囲</translation>
    </message>
    <message>
        <source>Everywhere</source>
        <translation>すべて</translation>
    </message>
    <message>
        <source>Applications</source>
        <translation>アプリケーション</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>サービス</translation>
    </message>
    <message>
        <source>Web-hooks</source>
        <translation>Web フック</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>トークン</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>大文字と小文字を区別(&amp;C)</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>置き換え後の文字列</translation>
    </message>
    <message>
        <source>Shows all differences before anything is sent</source>
        <translation>送信前にすべての差分を表示します</translation>
    </message>
    <message>
        <source>Resources that contain the text</source>
        <translation>この文字列を含むリソース</translation>
    </message>
    <message>
        <source>Searc&amp;h in Contents…</source>
        <extracomment>Opens the page that searches the contents of all resources.</extracomment>
        <translation>内容を検索(&amp;I)…</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>削除されました。</translation>
    </message>
    <message>
        <source>It has been changed since the search. Search again.</source>
        <translation>検索の後に変更されています。もう一度検索してください。</translation>
    </message>
    <message>
        <source>Replace “%1” with “%2”</source>
        <extracomment>%1 and %2 are texts in resources.</extracomment>
        <translation>「%1」を「%2」に置き換え</translation>
    </message>
    <message>
        <source>The search is not complete. Other resources may contain the text, too.</source>
        <translation>検索は完了していません。ほかのリソースにもこの文字列が含まれている可能性があります。</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Replace %Ln hit(s)…</source>
        <translation>
            <numerusform>%Ln 箇所を置き換え(&amp;R)…</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 in %2.</source>
        <extracomment>%1: such as &quot;3 hits&quot;. %2: such as &quot;2 resources&quot;.</extracomment>
        <translation>%2で %1。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln hit(s)</source>
        <translation>
            <numerusform>%Ln 箇所が一致</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s)</source>
        <translation>
            <numerusform>リソース %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation>検索を中止しました</translation>
    </message>
    <message>
        <source>No resource that you have permission to read contains “%1”</source>
        <translation>読み取れる範囲に「%1」を含むものはありません</translation>
    </message>
    <message>
        <source>Schemas and the secrets of web-hooks and tokens are not searched.</source>
        <translation>スキーマと、Web フックやトークンのシークレットは検索されません。</translation>
    </message>
    <message>
        <source>&amp;Whole word</source>
        <translation>単語単位(&amp;W)</translation>
    </message>
    <message>
        <source>&amp;All</source>
        <extracomment>Box above the hits of a search: all of them are to be replaced.</extracomment>
        <translation>すべて(&amp;A)</translation>
    </message>
    <message>
        <source>Search &amp;More</source>
        <extracomment>Button: continues a search.</extracomment>
        <translation>さらに検索(&amp;M)</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>シークレットを表示</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretDetail</name>
    <message>
        <source>version destroyed or missing</source>
        <translation>バージョンが破棄済みまたは不明</translation>
    </message>
    <message>
        <source>in a running rollout</source>
        <translation>実行中のロールアウトで使用</translation>
    </message>
    <message>
        <source>in a waiting proposal</source>
        <translation>待機中の提案で使用</translation>
    </message>
    <message>
        <source>latest version</source>
        <translation>最新のバージョン</translation>
    </message>
    <message>
        <source>older version</source>
        <translation>古いバージョン</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <translation>%1 を読み込めませんでした</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>値</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>閉じる</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>コピーして閉じる(&amp;C)</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>日時</translation>
    </message>
    <message>
        <source>By</source>
        <translation>変更者</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Show Value</source>
        <translation>値を表示</translation>
    </message>
    <message>
        <source>Roll Out This Version…</source>
        <translation>このバージョンをロールアウト…</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>使用元</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>アプリケーション</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状態</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>トークンで読み取れないアプリケーションも、このシークレットを使用しています。</translation>
    </message>
    <message>
        <source>To use this secret, write %1 in a configuration.</source>
        <translation>このシークレットを使うには、設定に %1 と記述します。</translation>
    </message>
    <message>
        <source>its programs may still use this version</source>
        <translation>プログラムがまだこのバージョンを使用している可能性あり</translation>
    </message>
    <message>
        <source>its instances may fall back to this version</source>
        <translation>インスタンスがこのバージョンに戻る可能性あり</translation>
    </message>
    <message>
        <source>its instances still use this version</source>
        <translation>インスタンスがまだこのバージョンを使用中</translation>
    </message>
    <message numerus="yes">
        <source>%Ln instance(s) still use this version</source>
        <translation>
            <numerusform>%Ln 個のインスタンスがまだこのバージョンを使用中</numerusform>
        </translation>
    </message>
    <message>
        <source>stored, but another version is still needed</source>
        <translation>保存済み、ただし別のバージョンがまだ必要</translation>
    </message>
    <message>
        <source>stored; what runs is unknown</source>
        <translation>保存済み、実行中のバージョンは不明</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretField</name>
    <message>
        <source>set, but hidden</source>
        <extracomment>The web-hook has a secret, but the nodes never show it.</extracomment>
        <translation>設定済み (非表示)</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>未設定</translation>
    </message>
    <message>
        <source>New Secret</source>
        <extracomment>Button: creates a new secret for a web-hook.</extracomment>
        <translation>新しいシークレット</translation>
    </message>
    <message>
        <source>Remove</source>
        <extracomment>Button: removes the secret of a web-hook.</extracomment>
        <translation>取り除く</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretsPage</name>
    <message>
        <source>Secrets</source>
        <translation>シークレット</translation>
    </message>
    <message>
        <source>The console reads a value only if you ask for it.</source>
        <translation>コンソールは、要求されたときにだけ値を読み取ります。</translation>
    </message>
    <message>
        <source>The list has only the secrets on which your token has a permission.</source>
        <translation>一覧には、トークンに権限があるシークレットだけが表示されます。</translation>
    </message>
    <message>
        <source>&amp;New Secret…</source>
        <translation>新しいシークレット(&amp;N)…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>使用元</translation>
    </message>
    <message>
        <source>There are no secrets yet</source>
        <translation>シークレットはまだありません</translation>
    </message>
    <message>
        <source>A secret keeps a password encrypted, and out of configurations and their history.</source>
        <translation>シークレットはパスワードを暗号化して保管し、設定やその履歴には残しません。</translation>
    </message>
    <message>
        <source>Reload Secrets</source>
        <translation>シークレットを再読み込み</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>ローテーション…</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名前(&amp;N)</translation>
    </message>
    <message>
        <source>New Secret</source>
        <translation>新しいシークレット</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>トークンで読み取れないアプリケーションも、このシークレットを使用しています。</translation>
    </message>
    <message>
        <source>Another change of %1 is being rolled out, or waits for approvals.</source>
        <translation>%1 の別の変更がロールアウト中、または承認待ちです。</translation>
    </message>
    <message>
        <source>Your token has no write permission on %1.</source>
        <translation>トークンには %1 の書き込み権限がありません。</translation>
    </message>
    <message>
        <source>No application uses this secret.</source>
        <translation>このシークレットを使用しているアプリケーションはありません。</translation>
    </message>
    <message>
        <source>The value becomes a new version. Keep the old value valid until all rollouts have ended.</source>
        <translation>この値は新しいバージョンになります。すべてのロールアウトが終わるまで、古い値を有効にしておいてください。</translation>
    </message>
    <message>
        <source>You can store a new version now, and roll it out later.</source>
        <translation>新しいバージョンを今保存して、後でロールアウトできます。</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>%1 のローテーション</translation>
    </message>
    <message>
        <source>Store and Roll Out…</source>
        <translation>保存してロールアウト…</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored</source>
        <translation>%2 のバージョン %1 を保存しました</translation>
    </message>
    <message>
        <source>Roll out version %1 of the secret %2</source>
        <translation>シークレット %2 のバージョン %1 のロールアウト</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored just before yours</source>
        <extracomment>%1: a version. %2: path of a secret.</extracomment>
        <translation>あなたのバージョンの直前に %2 のバージョン %1 が保存されました</translation>
    </message>
    <message>
        <source>Your request may have arrived twice. If so, both versions have the same value, and you need only the later one.</source>
        <translation>リクエストが 2 回届いた可能性があります。その場合、両方のバージョンの値は同じで、必要なのは新しい方だけです。</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceEffects</name>
    <message>
        <source>Hosts that stay in service in %1: %2</source>
        <extracomment>%1: name of a service. %2: names of hosts.</extracomment>
        <translation>%1 で稼働を続けるホスト: %2</translation>
    </message>
    <message>
        <source>%1 will have no host left that clients can use.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 にはクライアントが使えるホストがなくなります。</translation>
    </message>
    <message>
        <source>%1 may have no host left. The console does not know all of its hosts.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 のホストがなくなる可能性があります。コンソールが把握していないホストがあります。</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceHeader</name>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>ホスト %Ln 件</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) alive</source>
        <extracomment>About a service. %1: how many of its hosts are alive; %n: how many hosts it has.</extracomment>
        <translation>
            <numerusform>ホスト %Ln 件中 %1 件が稼働中</numerusform>
        </translation>
    </message>
    <message>
        <source>no master</source>
        <extracomment>About a service: none of its hosts claims to be the master.</extracomment>
        <translation>マスターなし</translation>
    </message>
    <message>
        <source>master: %1</source>
        <extracomment>About a service. %1: the host that clients trust as the master.</extracomment>
        <translation>マスター: %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired</source>
        <extracomment>Number of a service&apos;s hosts that were not refreshed within their lifetime (TTL).</extracomment>
        <translation>
            <numerusform>期限切れ %Ln</numerusform>
        </translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>期限切れのホスト</translation>
    </message>
    <message>
        <source>They missed their heartbeats. Clients find only those that a floor holds.</source>
        <translation>ハートビートが途絶えました。クライアントに返されるのは、下限により保持されたものだけです。</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceList</name>
    <message>
        <source>Services</source>
        <translation>サービス</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>名前で絞り込み</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>新しいサービス…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>サービス %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>No services yet</source>
        <translation>サービスはまだありません</translation>
    </message>
    <message>
        <source>A service appears as soon as a host registers for it, or you create its first host.</source>
        <translation>ホストが自分で登録するか、最初のホストを作成すると、サービスができます。</translation>
    </message>
    <message>
        <source>The filter searches only service names. A name must contain all the words.</source>
        <translation>サービスの名前だけを検索します。すべての語を含む名前が見つかります。</translation>
    </message>
    <message>
        <source>Reading services…</source>
        <translation>サービスを読み込み中…</translation>
    </message>
    <message>
        <source>Services appear as soon as a node can be reached.</source>
        <translation>ノードが応答すると、サービスが表示されます。</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceModel</name>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the name of a service.</extracomment>
        <translation>サービス</translation>
    </message>
    <message>
        <source>Hosts</source>
        <extracomment>Title of a column: how many hosts a service has.</extracomment>
        <translation>ホスト</translation>
    </message>
    <message>
        <source>Alive</source>
        <extracomment>Title of a column: how many of a service&apos;s hosts are alive.</extracomment>
        <translation>稼働中</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: the host that is the master of a service.</extracomment>
        <translation>マスター</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when a host of the service was last changed.</extracomment>
        <translation>更新</translation>
    </message>
    <message numerus="yes">
        <source>%Ln out of service</source>
        <comment>hosts</comment>
        <translation>
            <numerusform>運用停止中 %Ln</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceProblems</name>
    <message>
        <source>Show the Change</source>
        <translation>変更を表示</translation>
    </message>
    <message>
        <source>Unhealthy instance</source>
        <extracomment>Titles of columns: an instance, since when its health check has been failing, and why.</extracomment>
        <translation>異常なインスタンス</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>発生時刻</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Unhealthy instances</source>
        <translation>異常なインスタンス</translation>
    </message>
</context>
<context>
    <name>nesoi::ServicesPage</name>
    <message>
        <source>Hosts</source>
        <translation>ホスト</translation>
    </message>
    <message>
        <source>&amp;New Host…</source>
        <translation>新しいホスト(&amp;N)…</translation>
    </message>
    <message>
        <source>Show the Service&apos;s &amp;Web-hooks</source>
        <extracomment>The web-hooks that watch a host&apos;s service.</extracomment>
        <translation>サービスの Web フックを表示(&amp;W)</translation>
    </message>
    <message>
        <source>No host selected</source>
        <translation>ホストが選択されていません</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>リストから選ぶと、表示と編集ができます。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) selected</source>
        <translation>
            <numerusform>ホスト %Ln 件を選択中</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) selected</source>
        <translation>
            <numerusform>サービス %Ln 件を選択中</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a single one to see its hosts.</source>
        <translation>ホストを見るには 1 つだけ選択してください。</translation>
    </message>
    <message>
        <source>No service selected</source>
        <translation>サービスが選択されていません</translation>
    </message>
    <message>
        <source>Choose one in the list to see its hosts.</source>
        <translation>リストから選ぶと、ホストが表示されます。</translation>
    </message>
    <message>
        <source>New &amp;Service…</source>
        <translation>新しいサービス(&amp;R)…</translation>
    </message>
    <message>
        <source>Export Ser&amp;vices…</source>
        <translation>サービスをエクスポート(&amp;E)…</translation>
    </message>
    <message>
        <source>Delete Servi&amp;ce…</source>
        <translation>サービスを削除(&amp;V)…</translation>
    </message>
    <message>
        <source>Open in &amp;Browser</source>
        <extracomment>Opens the web address of a host.</extracomment>
        <translation>ブラウザーで開く(&amp;R)</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>サービス</translation>
    </message>
    <message>
        <source>E&amp;xpired Hosts (%1)</source>
        <extracomment>Shows the expired hosts of all services. %1: their number.</extracomment>
        <translation>期限切れのホスト (%1)(&amp;X)</translation>
    </message>
    <message>
        <source>Delete All E&amp;xpired Hosts…</source>
        <translation>期限切れのホストをすべて削除(&amp;X)…</translation>
    </message>
    <message>
        <source>Take Out of Service…</source>
        <extracomment>Hides the selected hosts from clients, for example to repair them.</extracomment>
        <translation>運用を停止…</translation>
    </message>
    <message>
        <source>Put Back in Service…</source>
        <translation>運用を再開…</translation>
    </message>
    <message>
        <source>Show Form</source>
        <translation>フォームを表示</translation>
    </message>
    <message>
        <source>Hide Form</source>
        <translation>フォームを隠す</translation>
    </message>
    <message>
        <source>An instance of “nesoi run” has registered this host, and reverts your edits.</source>
        <translation>このホストは「nesoi run」のインスタンスが登録したもので、編集しても元に戻されます。</translation>
    </message>
</context>
<context>
    <name>nesoi::ShortcutsDialog</name>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>キーボードショートカット</translation>
    </message>
    <message>
        <source>Close</source>
        <extracomment>Button: closes a window that only shows information.</extracomment>
        <translation>閉じる</translation>
    </message>
</context>
<context>
    <name>nesoi::Sidebar</name>
    <message>
        <source>Pages</source>
        <translation>ページ</translation>
    </message>
    <message>
        <source>Find…  %1</source>
        <extracomment>Button that opens the command palette; %1 is a shortcut such as Ctrl+K.</extracomment>
        <translation>検索…  %1</translation>
    </message>
    <message>
        <source>Find anything by a few letters of its name</source>
        <extracomment>Tool tip of the button that opens the command palette.</extracomment>
        <translation>名前の数文字で何でも見つかります</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>検索</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <extracomment>Tool tip: %1 is a page&apos;s name, %2 a shortcut.</extracomment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Token: %1</source>
        <extracomment>%1 is the name of the token that the console uses.</extracomment>
        <translation>トークン: %1</translation>
    </message>
    <message>
        <source>Token not checked</source>
        <translation>トークン未確認</translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation>未サインイン</translation>
    </message>
    <message>
        <source>Anonymous</source>
        <extracomment>The console uses no token.</extracomment>
        <translation>匿名</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything.</source>
        <translation>ノードに接続できる人は誰でも、すべてを読み取り、変更できます。</translation>
    </message>
    <message>
        <source>No token needed</source>
        <extracomment>The cluster needs no tokens.</extracomment>
        <translation>トークン不要</translation>
    </message>
    <message>
        <source>When you sign in, you can also choose: %1</source>
        <extracomment>%1 is a list of names.</extracomment>
        <translation>サインイン時に次も選択できます: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::SidebarButton</name>
    <message>
        <source>%1, %2, needs attention</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1、%2、要確認</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln change(s) waiting for approval</source>
        <extracomment>%1 is the name of a page.</extracomment>
        <translation>
            <numerusform>%1、承認待ちの変更 %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2, critical</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1、%2、重大</translation>
    </message>
</context>
<context>
    <name>nesoi::SignInDialog</name>
    <message>
        <source>&amp;Remember the token on this computer</source>
        <translation>このコンピューターにトークンを保存(&amp;R)</translation>
    </message>
    <message>
        <source>Sign In to %1</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 にサインイン</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more. Enter another one.</source>
        <translation>お使いのトークンはクラスターで使えなくなりました。別のトークンを入力してください。</translation>
    </message>
    <message>
        <source>Enter a token. The cluster’s administrator can create one for you.</source>
        <translation>トークンを入力してください。トークンはクラスターの管理者が作成できます。</translation>
    </message>
    <message>
        <source>On a node, this command prints the administrator’s token:
nesoid --cluster-key-file FILE --admin-token</source>
        <extracomment>The command stays as it is.</extracomment>
        <translation>ノードで次のコマンドを実行すると、管理者のトークンが表示されます:
nesoid --cluster-key-file FILE --admin-token</translation>
    </message>
    <message>
        <source>The token is stored in your keyring or, if there is none, as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>保存先はキーリングです。キーリングがない場合は、平文で %1 に保存されます。</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>トークン</translation>
    </message>
    <message>
        <source>A token has no spaces or special characters. Copy only the token itself.</source>
        <translation>トークンに空白や特殊文字は含まれません。トークンだけをコピーしてください。</translation>
    </message>
    <message>
        <source>Checking…</source>
        <extracomment>Button, while the console tries a token.</extracomment>
        <translation>確認中…</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept this token. It may be mistyped, expired, or meant for another cluster.</source>
        <translation>クラスターはこのトークンを受け付けません。入力ミス、期限切れ、または別のクラスター用の可能性があります。</translation>
    </message>
    <message>
        <source>Sign In</source>
        <translation>サインイン</translation>
    </message>
    <message>
        <source>OpenID Provider</source>
        <translation>OpenID プロバイダー</translation>
    </message>
    <message>
        <source>Your sign-in has ended.</source>
        <translation>サインインが無効になりました。</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your account. Ask an administrator for a token that trusts the issuer %1 with the audience %2.</source>
        <translation>クラスターはこのアカウントを受け付けません。発行者 %1 とオーディエンス %2 を信頼するトークンを管理者に依頼してください。</translation>
    </message>
    <message>
        <source>Your token has expired. Enter another one.</source>
        <translation>トークンの期限が切れました。別のトークンを入力してください。</translation>
    </message>
    <message>
        <source>&amp;Import a Context File…</source>
        <translation>コンテキストをインポート(&amp;I)…</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusList</name>
    <message>
        <source>Critical</source>
        <translation>重大</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Information</source>
        <translation>情報</translation>
    </message>
    <message>
        <source>The Delete key acknowledges this warning, which ends it for all users.</source>
        <translation>Delete キーでこの警告を確認済みにすると、全ユーザーに表示されなくなります。</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <extracomment>Button: ends a warning that the user has dealt with.</extracomment>
        <translation>確認済みにする</translation>
    </message>
    <message>
        <source>%1 or earlier</source>
        <extracomment>When a problem began. %1: a date and a time, or a text such as &quot;2 min ago&quot;.</extracomment>
        <translation>%1 またはそれ以前</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusTexts</name>
    <message>
        <source>Cluster</source>
        <translation>クラスター</translation>
    </message>
    <message>
        <source>No host is usable (expired: %1, out of service: %2).</source>
        <translation>使用できるホストがありません（期限切れ: %1、運用停止中: %2）。</translation>
    </message>
    <message>
        <source>Start an instance, or put a host back into service.</source>
        <translation>インスタンスを起動するか、ホストの運用を再開してください。</translation>
    </message>
    <message>
        <source>down</source>
        <extracomment>State of a service that has no usable host.</extracomment>
        <translation>停止</translation>
    </message>
    <message>
        <source>The last instance of the service is gone.</source>
        <translation>サービスの最後のインスタンスがなくなりました。</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) expired.</source>
        <translation>
            <numerusform>ホスト %Ln 件中 %1 件が期限切れです。</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart their programs, or delete the hosts that are gone for good.</source>
        <translation>プログラムを再起動するか、不要になったホストを削除してください。</translation>
    </message>
    <message>
        <source>See its deliveries for the cause, and check the receiver.</source>
        <translation>配信履歴で原因を調べ、受信側を確認してください。</translation>
    </message>
    <message>
        <source>The token expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>トークンは %1 に期限切れになりました。</translation>
    </message>
    <message>
        <source>The token expires on %1.</source>
        <translation>トークンは %1 に期限切れになります。</translation>
    </message>
    <message>
        <source>Extend or replace the token, or delete it if it is no longer used.</source>
        <translation>トークンを延長または交換してください。不要なら削除してください。</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln instance(s) refused the current version.</source>
        <translation>
            <numerusform>インスタンス %Ln 件中 %1 件が現在のバージョンを拒否しました。</numerusform>
        </translation>
    </message>
    <message>
        <source>Correct the configuration, or undo the change.</source>
        <translation>設定を修正するか、変更を元に戻してください。</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>拒否</translation>
    </message>
    <message numerus="yes">
        <source>An outdated version runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>インスタンス %Ln 件中 %1 件が古いバージョンで動作しています。</numerusform>
        </translation>
    </message>
    <message>
        <source>See the logs of these instances.</source>
        <translation>該当するインスタンスのログを確認してください。</translation>
    </message>
    <message>
        <source>old version</source>
        <translation>旧バージョン</translation>
    </message>
    <message>
        <source>A rollout is in step %1 of %2.</source>
        <translation>ロールアウトはステップ %1 / %2 を実行中です。</translation>
    </message>
    <message>
        <source>Follow its progress, or abort it.</source>
        <translation>進行状況を確認するか、中止してください。</translation>
    </message>
    <message>
        <source>rolling out</source>
        <translation>ロールアウト中</translation>
    </message>
    <message>
        <source>A rollout is waiting for approval (%1 of %2).</source>
        <translation>ロールアウトが承認を待っています（%1 / %2）。</translation>
    </message>
    <message>
        <source>needs approval</source>
        <translation>承認待ち</translation>
    </message>
    <message>
        <source>A rollout is waiting to start.</source>
        <translation>ロールアウトが開始を待っています。</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>待機中</translation>
    </message>
    <message>
        <source>The rollout was rolled back.</source>
        <translation>ロールアウトはロールバックされました。</translation>
    </message>
    <message>
        <source>Fix the cause, and roll the change out again.</source>
        <translation>原因を修正して、もう一度ロールアウトしてください。</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>ロールバック済み</translation>
    </message>
    <message>
        <source>Review the change in the history.</source>
        <translation>履歴で変更を確認してください。</translation>
    </message>
    <message>
        <source>emergency</source>
        <translation>緊急</translation>
    </message>
    <message>
        <source>Check that the nodes are running and can reach each other.</source>
        <translation>ノードが動作していて、相互に通信できることを確認してください。</translation>
    </message>
    <message>
        <source>Check the free disk space and the node&apos;s log.</source>
        <translation>ディスクの空き容量とノードのログを確認してください。</translation>
    </message>
    <message>
        <source>The node is dead.</source>
        <translation>ノードは停止しています。</translation>
    </message>
    <message>
        <source>Start it again, or remove it from the cluster.</source>
        <translation>再起動するか、クラスターから削除してください。</translation>
    </message>
    <message>
        <source>The node has been silent for longer than usual.</source>
        <translation>ノードからの応答が通常より長く途絶えています。</translation>
    </message>
    <message>
        <source>The node is cut off from the majority.</source>
        <translation>ノードは過半数から切り離されています。</translation>
    </message>
    <message>
        <source>The node may lack recent changes.</source>
        <translation>ノードに最近の変更が届いていない可能性があります。</translation>
    </message>
    <message>
        <source>There is no leader, so web-hooks and rollouts are paused.</source>
        <translation>リーダーがいないため、Web フックとロールアウトは一時停止しています。</translation>
    </message>
    <message>
        <source>The node cannot write to its disk.</source>
        <translation>ノードはディスクに書き込めません。</translation>
    </message>
    <message>
        <source>The node&apos;s data file is damaged.</source>
        <translation>ノードのデータファイルが破損しています。</translation>
    </message>
    <message>
        <source>Read the node&apos;s log before you stop it.</source>
        <translation>ノードを停止する前にログを確認してください。</translation>
    </message>
    <message>
        <source>The node&apos;s disk is nearly full.</source>
        <translation>ノードのディスクがほぼ満杯です。</translation>
    </message>
    <message>
        <source>The last backup has failed or is too old.</source>
        <translation>最後のバックアップが失敗したか、古すぎます。</translation>
    </message>
    <message>
        <source>The node uses more than 60 % of its memory.</source>
        <translation>ノードのメモリ使用量が 60 % を超えています。</translation>
    </message>
    <message>
        <source>The data uses more than 80 % of --max-storage.</source>
        <translation>データが --max-storage の 80 % を超えています。</translation>
    </message>
    <message>
        <source>Delete data, or raise the limit.</source>
        <translation>データを削除するか、上限を引き上げてください。</translation>
    </message>
    <message>
        <source>The node&apos;s clock is wrong.</source>
        <translation>ノードの時計がずれています。</translation>
    </message>
    <message>
        <source>Synchronize the clocks with NTP.</source>
        <translation>NTP で時計を同期してください。</translation>
    </message>
    <message>
        <source>The node lacks a key that secrets are encrypted with.</source>
        <translation>シークレットの暗号化に使われた鍵がノードにありません。</translation>
    </message>
    <message>
        <source>Give all nodes the same keys.</source>
        <translation>すべてのノードに同じ鍵を設定してください。</translation>
    </message>
    <message>
        <source>The certificate expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>証明書は %1 に期限切れになりました。</translation>
    </message>
    <message>
        <source>The certificate expires on %1.</source>
        <translation>証明書は %1 に期限切れになります。</translation>
    </message>
    <message>
        <source>Renew the certificate.</source>
        <translation>証明書を更新してください。</translation>
    </message>
    <message>
        <source>The nodes run different releases: %1.</source>
        <translation>ノードのバージョンがそろっていません: %1。</translation>
    </message>
    <message>
        <source>Finish the upgrade.</source>
        <translation>アップグレードを完了してください。</translation>
    </message>
    <message>
        <source>This voter is absent.</source>
        <translation>この投票ノードは不在です。</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over with nesoi voters set.</source>
        <translation>起動するか、nesoi voters set で投票権を引き継いでください。</translation>
    </message>
    <message>
        <source>There are too few voters, or their change is stuck.</source>
        <translation>投票ノードが少なすぎるか、その変更が停滞しています。</translation>
    </message>
    <message>
        <source>Start the missing nodes, and run nesoi voters set.</source>
        <translation>不足しているノードを起動し、nesoi voters set を実行してください。</translation>
    </message>
    <message>
        <source>The cluster is open: anyone who can reach a node can read and change everything.</source>
        <translation>このクラスターは公開されています。ノードに接続できる人は誰でも、すべてを読み取り変更できます。</translation>
    </message>
    <message>
        <source>Give the nodes a cluster key.</source>
        <translation>ノードにクラスターキーを設定してください。</translation>
    </message>
    <message>
        <source>All is well.</source>
        <translation>すべて正常です。</translation>
    </message>
    <message>
        <source>Waiting for the current status…</source>
        <translation>最新の状態を待っています…</translation>
    </message>
    <message>
        <source>The status could not be read. %1</source>
        <translation>状態を読み取れませんでした。%1</translation>
    </message>
    <message>
        <source>This node is too old to report problems. Upgrade it to release 0.3.0 or later.</source>
        <translation>このノードは古いため問題を報告できません。0.3.0 以降にアップグレードしてください。</translation>
    </message>
    <message>
        <source>The status is incomplete. %1</source>
        <translation>状態の情報は不完全です。%1</translation>
    </message>
    <message>
        <source>Your token does not have permission to read everything.</source>
        <translation>このトークンには、すべてを読み取る権限がありません。</translation>
    </message>
    <message>
        <source>Only the most severe entries are shown.</source>
        <translation>重大度の高い項目のみ表示しています。</translation>
    </message>
    <message>
        <source>Without a leader, the state of web-hooks is unknown.</source>
        <translation>リーダーがいないため、Web フックの状態は不明です。</translation>
    </message>
    <message>
        <source>A node has not reported its state.</source>
        <translation>状態を報告していないノードがあります。</translation>
    </message>
    <message>
        <source>The node has left the cluster.</source>
        <translation>ノードはクラスターから離脱しました。</translation>
    </message>
    <message>
        <source>Start it again if it is still needed.</source>
        <translation>まだ必要な場合は、もう一度起動してください。</translation>
    </message>
    <message>
        <source>%1 of %2 healthy</source>
        <extracomment>%1 and %2: numbers of instances of a service.</extracomment>
        <translation>%2 個中 %1 個が正常</translation>
    </message>
    <message>
        <source>Review that change, and undo it if it is the cause.</source>
        <translation>その変更を確認し、原因であれば元に戻してください。</translation>
    </message>
    <message>
        <source>If this is not intended, see the logs of its instances and the recent changes.</source>
        <translation>意図したものでなければ、インスタンスのログと最近の変更を確認してください。</translation>
    </message>
    <message>
        <source>gone</source>
        <extracomment>State of a service whose last host was deleted.</extracomment>
        <translation>消失</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) out of service.</source>
        <translation>
            <numerusform>ホスト %Ln 個中 %1 個が運用停止中です。</numerusform>
        </translation>
    </message>
    <message>
        <source>Put them back in service when they are ready.</source>
        <translation>準備ができたら運用に戻してください。</translation>
    </message>
    <message>
        <source>The service is below its floor, so clients also get expired hosts (alive: %1, held: %2).</source>
        <extracomment>The floor is the smallest share of a service&apos;s hosts that must be alive.</extracomment>
        <translation>サービスが下限を下回っているため、期限切れのホストもクライアントに返されます (稼働: %1、保持: %2)。</translation>
    </message>
    <message>
        <source>below its floor</source>
        <translation>下限未満</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) expired because of refused tokens, such as “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>
            <numerusform>「%1」などのトークンが拒否され、%Ln 個のホストが期限切れになりました。</numerusform>
        </translation>
    </message>
    <message>
        <source>Extend or correct these tokens, or give the instances new ones.</source>
        <translation>トークンを延長または修正するか、インスタンスに新しいトークンを渡してください。</translation>
    </message>
    <message>
        <source>The policy was deleted, so its rules no longer apply.</source>
        <translation>ポリシーが削除されたため、そのルールは適用されません。</translation>
    </message>
    <message>
        <source>If this is not intended, undo the deletion.</source>
        <translation>意図したものでなければ、削除を元に戻してください。</translation>
    </message>
    <message>
        <source>Its version of the secret “%1” was destroyed, so no new instance can start.</source>
        <translation>使用中のシークレット「%1」のバージョンが破棄されたため、新しいインスタンスを起動できません。</translation>
    </message>
    <message>
        <source>Roll out another version of the secret.</source>
        <translation>シークレットの別のバージョンをロールアウトしてください。</translation>
    </message>
    <message numerus="yes">
        <source>A version that the restored backup lacks runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>復元したバックアップにないバージョンが、%Ln 個中 %1 個のインスタンスで動作しています。</numerusform>
        </translation>
    </message>
    <message>
        <source>Roll that configuration out again, because new instances cannot get it.</source>
        <translation>新しいインスタンスは取得できないため、その設定をもう一度ロールアウトしてください。</translation>
    </message>
    <message numerus="yes">
        <source>The application was deleted, but is still used by %Ln instance(s).</source>
        <translation>
            <numerusform>アプリケーションは削除されましたが、%Ln 個のインスタンスがまだ使用しています。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Patches are ignored by %Ln instance(s) with an older nesoi.</source>
        <translation>
            <numerusform>古い nesoi を使う %Ln 個のインスタンスがパッチを無視しています。</numerusform>
        </translation>
    </message>
    <message>
        <source>Upgrade nesoi on these hosts.</source>
        <translation>これらのホストの nesoi をアップグレードしてください。</translation>
    </message>
    <message>
        <source>The last change was reverted, because most instances had refused it.</source>
        <translation>過半数のインスタンスが拒否したため、最後の変更は元に戻されました。</translation>
    </message>
    <message>
        <source>reverted</source>
        <translation>取り消し済み</translation>
    </message>
    <message>
        <source>The refused version cannot be reverted automatically.</source>
        <translation>拒否されたバージョンを自動で元に戻せません。</translation>
    </message>
    <message>
        <source>untested</source>
        <translation>未検証</translation>
    </message>
    <message>
        <source>A proposed change could not start. %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>提案された変更を開始できませんでした。%1</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>未開始</translation>
    </message>
    <message>
        <source>Your proposal was rejected.</source>
        <translation>提案は却下されました。</translation>
    </message>
    <message>
        <source>Edit the change, and propose it again.</source>
        <translation>変更を編集して、もう一度提案してください。</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>却下</translation>
    </message>
    <message>
        <source>An emergency write or an urgent rollout bypassed the policy.</source>
        <translation>緊急の書き込みまたは至急のロールアウトがポリシーを回避しました。</translation>
    </message>
    <message>
        <source>A rollout is running, or a proposal is waiting.</source>
        <translation>ロールアウトが実行中か、提案が待機中です。</translation>
    </message>
    <message>
        <source>The previous version violates the schema.</source>
        <translation>前のバージョンはスキーマに違反しています。</translation>
    </message>
    <message>
        <source>The previous version needs a secret that was destroyed.</source>
        <translation>前のバージョンには、破棄されたシークレットが必要です。</translation>
    </message>
    <message>
        <source>The history does not have the previous version.</source>
        <translation>前のバージョンは履歴にありません。</translation>
    </message>
    <message>
        <source>Most instances do not run the previous version.</source>
        <translation>過半数のインスタンスは前のバージョンで動作していません。</translation>
    </message>
    <message>
        <source>The refused version is a revert itself.</source>
        <translation>拒否されたバージョン自体が、元に戻した結果です。</translation>
    </message>
    <message>
        <source>Another application was refused with it, and cannot be reverted.</source>
        <translation>同時に拒否された別のアプリケーションを元に戻せません。</translation>
    </message>
    <message>
        <source>The node has no keys of a trusted issuer, so sign-ins with its JWTs fail.</source>
        <translation>信頼する発行者の鍵がノードにないため、その JWT でのサインインは失敗します。</translation>
    </message>
    <message>
        <source>See the node&apos;s log for the issuer and the cause.</source>
        <translation>発行者と原因はノードのログで確認してください。</translation>
    </message>
    <message>
        <source>A person other than its author must review and approve it.</source>
        <translation>作成者以外の人が確認して承認する必要があります。</translation>
    </message>
    <message>
        <source>Host names that several instances use: %1.</source>
        <translation>複数のインスタンスが使用しているホスト名: %1 件。</translation>
    </message>
    <message>
        <source>Give each instance its own name.</source>
        <translation>各インスタンスに固有の名前を付けてください。</translation>
    </message>
    <message>
        <source>Instances whose reload keeps failing: %1.</source>
        <translation>再読み込みに失敗し続けているインスタンス: %1 件。</translation>
    </message>
    <message>
        <source>Instances that cannot render a template: %1.</source>
        <translation>テンプレートを展開できないインスタンス: %1 件。</translation>
    </message>
    <message>
        <source>Instances whose file was edited or deleted outside of Nesoi: %1.</source>
        <translation>ファイルが Nesoi の外部で編集または削除されたインスタンス: %1 件。</translation>
    </message>
    <message>
        <source>Instances whose health keeps changing: %1.</source>
        <translation>正常と異常を繰り返しているインスタンス: %1 件。</translation>
    </message>
    <message>
        <source>Instances that are waiting for their configuration: %1.</source>
        <translation>設定を待っているインスタンス: %1 件。</translation>
    </message>
    <message>
        <source>The current version failed on the first instances, so it is held back from the others.</source>
        <translation>現在のバージョンは最初のインスタンスで失敗したため、他のインスタンスへの適用は保留されています。</translation>
    </message>
    <message>
        <source>Hosts are missing since the restore (returned: %1, in the backup: %2).</source>
        <translation>復元後に戻っていないホストがあります (復帰: %1、バックアップ内: %2)。</translation>
    </message>
    <message>
        <source>If the tokens of the instances are newer than the backup, issue them again.</source>
        <translation>インスタンスのトークンがバックアップより新しい場合は、再発行してください。</translation>
    </message>
    <message>
        <source>The service has lost its master %1.</source>
        <extracomment>%1: path of a host.</extracomment>
        <translation>サービスはマスター %1 を失いました。</translation>
    </message>
    <message>
        <source>Bring that host back, or make another one the master.</source>
        <translation>そのホストを復帰させるか、別のホストをマスターにしてください。</translation>
    </message>
    <message>
        <source>The node&apos;s disk is slow.</source>
        <translation>ノードのディスクが低速です。</translation>
    </message>
    <message>
        <source>Check the disk and what else uses it.</source>
        <translation>ディスクと、それを使用している他のプログラムを確認してください。</translation>
    </message>
    <message>
        <source>A change was stored untested for some or all instances.</source>
        <translation>一部またはすべてのインスタンスで未テストのまま変更が保存されました。</translation>
    </message>
    <message>
        <source>The cluster was restored from a backup, so revoked tokens and destroyed secrets may be back.</source>
        <translation>クラスターがバックアップから復元されたため、失効したトークンや破棄したシークレットが戻っている可能性があります。</translation>
    </message>
    <message>
        <source>Revoke, rotate or destroy them again. Then acknowledge this warning.</source>
        <translation>もう一度失効、ローテーション、または破棄してから、この警告を確認済みにしてください。</translation>
    </message>
    <message>
        <source>Undo the deletion of %1, or stop these instances.</source>
        <translation>%1 の削除を元に戻すか、これらのインスタンスを停止してください。</translation>
    </message>
    <message>
        <source>Create %1, or correct --app of these instances.</source>
        <translation>%1 を作成するか、これらのインスタンスの --app を修正してください。</translation>
    </message>
    <message>
        <source>See the logs of these instances to find out why they wait for %1.</source>
        <translation>これらのインスタンスが %1 を待っている理由は、それぞれのログで確認してください。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln delivery attempt(s) to a web-hook failed.</source>
        <translation>
            <numerusform>Web フックへの配信に %Ln 回失敗しました。</numerusform>
        </translation>
    </message>
    <message>
        <source>The health of its instances is unknown, because this node is too old.</source>
        <translation>このノードは古いため、インスタンスの正常性は不明です。</translation>
    </message>
    <message>
        <source>The version had been healthy, so it gets a second trial.</source>
        <translation>このバージョンは正常に動作していたため、もう一度試されます。</translation>
    </message>
    <message>
        <source>No instance is in service.</source>
        <translation>運用中のインスタンスはありません。</translation>
    </message>
    <message>
        <source>Check the disks and the permissions on these hosts.</source>
        <translation>該当するホストのディスクと権限を確認してください。</translation>
    </message>
    <message>
        <source>Check that the tokens of these instances may read the application and its secrets.</source>
        <translation>該当するインスタンスのトークンがアプリケーションとそのシークレットを読み取れるか確認してください。</translation>
    </message>
    <message>
        <source>Instances have refused a recent version, and no later one has passed yet.</source>
        <translation>インスタンスが最近のバージョンを拒否し、それ以降のバージョンはまだ試行に合格していません。</translation>
    </message>
    <message>
        <source>None of them is in a service that counts under the policy.</source>
        <translation>いずれもポリシーで判定の対象となるサービスには属していません。</translation>
    </message>
    <message>
        <source>The application does not exist, but instances use it.</source>
        <translation>アプリケーションは存在しませんが、インスタンスが使用しています。</translation>
    </message>
    <message>
        <source>Restore a backup, or create the application again.</source>
        <translation>バックアップを復元するか、アプリケーションを作成し直してください。</translation>
    </message>
    <message>
        <source>The instances change in turns. If this lasts, see their logs.</source>
        <translation>インスタンスは順番に切り替わります。この状態が続く場合は、ログを確認してください。</translation>
    </message>
    <message>
        <source>Check the disk and the permissions on that host, and roll the change out again.</source>
        <translation>そのホストのディスクと権限を確認して、もう一度ロールアウトしてください。</translation>
    </message>
    <message>
        <source>The next reload or restart discards the edit, so store it in Nesoi first. If the program rewrites its own file, use --keep-edits, or remove that file from the application if that is a folder. An edited file that has left a folder stays until you delete it.</source>
        <translation>次の再読み込みまたは再起動で編集内容は破棄されるため、先に Nesoi に保存してください。プログラムが自身のファイルを書き換える場合は、--keep-edits を使用してください。アプリケーションがフォルダーの場合は、そのファイルをアプリケーションから削除してください。フォルダーから外された編集済みのファイルは、削除するまで残ります。</translation>
    </message>
    <message>
        <source>If the program is only slow to start, give the rollout a longer timeout (--timeout), or use nesoi run --start-timeout.</source>
        <extracomment>After a rollback. The words with dashes are options, and &quot;nesoi run&quot; is a command.</extracomment>
        <translation>プログラムの起動が遅いだけの場合は、ロールアウトのタイムアウト (--timeout) を長くするか、nesoi run --start-timeout を使用してください。</translation>
    </message>
    <message>
        <source>Instances that cannot write the file with the current version: %1.</source>
        <extracomment>%1: a number.</extracomment>
        <translation>現在のバージョンのファイルを書き込めないインスタンス: %1 件。</translation>
    </message>
    <message>
        <source>No instance serves, because all are restarting or starting.</source>
        <translation>すべてのインスタンスが起動中または再起動中のため、稼働中のインスタンスはありません。</translation>
    </message>
    <message>
        <source>If this lasts, see the logs of the instances.</source>
        <translation>この状態が続く場合は、インスタンスのログを確認してください。</translation>
    </message>
    <message>
        <source>Check the services that the instances depend on, and see their logs. Nesoi tries that change by itself, and keeps it if it helps.</source>
        <translation>インスタンスが依存するサービスと、インスタンスのログを確認してください。Nesoi はその変更を自動的に試し、効果があればそのまま使用します。</translation>
    </message>
    <message>
        <source>Nesoi withholds a change of %1 from failing instances.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi は、障害中のインスタンスへの %1 の変更の適用を保留しています。</translation>
    </message>
    <message>
        <source>Nesoi tries a change of %1, because the earlier version does not work.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>以前のバージョンが動作しないため、Nesoi は %1 の変更を試しています。</translation>
    </message>
    <message>
        <source>Nesoi has returned instances to the earlier version of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi はインスタンスを %1 の以前のバージョンに戻しました。</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for new hosts in a template.</source>
        <translation>Nesoi は、テンプレートの新しいホストのためにインスタンスを再起動または再読み込みしました。</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for a change of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi は、%1 の変更のためにインスタンスを再起動または再読み込みしました。</translation>
    </message>
    <message>
        <source>A change was overwritten by a write that had not seen it.</source>
        <translation>変更が、それを認識していない書き込みによって上書きされました。</translation>
    </message>
    <message>
        <source>Open it in the history, and make it again. If it is not needed, acknowledge this entry.</source>
        <translation>履歴で開き、もう一度変更してください。不要であれば、この項目を確認済みにしてください。</translation>
    </message>
    <message>
        <source>Nodes are running, but cannot reach each other directly: %1.</source>
        <extracomment>%1: pairs of addresses.</extracomment>
        <translation>ノードは稼働していますが、互いに直接通信できません: %1。</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between them. Allow UDP and TCP in both directions.</source>
        <translation>ノード間のネットワークとファイアウォールを確認し、UDP と TCP を双方向で許可してください。</translation>
    </message>
    <message>
        <source>Stored timestamps lie in the future, up to %1. Until then, further changes of these resources get wrong times, too.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>保存されたタイムスタンプが未来 (最大 %1) になっています。それまでは、これらのリソースへの今後の変更にも誤った時刻が付きます。</translation>
    </message>
    <message>
        <source>Check the clocks of all nodes. If they are right, this ends by itself at that time.</source>
        <translation>すべてのノードの時計を確認してください。正しければ、その時刻に自然に解消します。</translation>
    </message>
    <message>
        <source>The connected node sees no majority, so it may be the one that is cut off. Check the network, and whether the other nodes are running.</source>
        <translation>接続中のノードからは過半数が見えないため、このノード自身が切り離されている可能性があります。ネットワークと、他のノードが稼働しているかを確認してください。</translation>
    </message>
    <message>
        <source>If it has lost its vote through nesoi voters set --force, it must stay off, or it could form a second majority. Otherwise, start it again or remove it.</source>
        <translation>nesoi voters set --force で投票権を失ったノードであれば、停止したままにしてください。別の過半数を形成するおそれがあります。そうでなければ、再起動するか削除してください。</translation>
    </message>
    <message>
        <source>The deletion of the application was overwritten by a write that had not seen it.</source>
        <translation>アプリケーションの削除が、それを認識していない書き込みによって上書きされました。</translation>
    </message>
    <message>
        <source>Delete the application again, or acknowledge this entry to keep it.</source>
        <translation>アプリケーションをもう一度削除するか、残す場合はこの項目を確認済みにしてください。</translation>
    </message>
    <message>
        <source>A change was overwritten by a deletion that had not seen it.</source>
        <translation>変更が、それを認識していない削除によって上書きされました。</translation>
    </message>
    <message>
        <source>Restore that version from the history, or acknowledge this entry.</source>
        <translation>履歴からそのバージョンを復元するか、この項目を確認済みにしてください。</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over to another node.</source>
        <translation>起動するか、投票権を別のノードに引き継いでください。</translation>
    </message>
    <message>
        <source>The node is running, but cut off.</source>
        <translation>ノードは稼働中ですが、切り離されています。</translation>
    </message>
    <message>
        <source>The node is running and sees a majority, but the connected node cannot reach it.</source>
        <translation>ノードは稼働中で過半数と通信できていますが、接続中のノードからは到達できません。</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between the nodes.</source>
        <translation>ノード間のネットワークとファイアウォールを確認してください。</translation>
    </message>
    <message>
        <source>Site %1 has no live instance.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>サイト %1 には稼働中のインスタンスがありません。</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>次のサイトには稼働中のインスタンスがありません: %1。</translation>
    </message>
    <message>
        <source>Check the machines there, and their connection to the nodes.</source>
        <translation>現地のマシンと、ノードへの接続を確認してください。</translation>
    </message>
    <message>
        <source>site lost</source>
        <extracomment>State of a service that has no live instance in a site, such as a data centre.</extracomment>
        <translation>サイト停止</translation>
    </message>
    <message>
        <source>A change of %1 may be the cause.</source>
        <extracomment>%1: path of an application. %2: a text such as &quot;just now&quot; or &quot;3 min ago&quot;.</extracomment>
        <translation>%1 の変更が原因の可能性があります。</translation>
    </message>
    <message>
        <source>%1 was changed %2.</source>
        <translation>%1 が変更されました (%2)。</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusWatch</name>
    <message>
        <source>The response of the node is invalid.</source>
        <translation>ノードの応答が不正です。</translation>
    </message>
</context>
<context>
    <name>nesoi::StoreDialog</name>
    <message>
        <source>Enter a text in UTF-8 of at most 64 KiB. Encode binary data, for example with base64.</source>
        <translation>64 KiB 以下の UTF-8 テキストを入力してください。バイナリデータは base64 などでエンコードしてください。</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>値</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>表示する</translation>
    </message>
    <message>
        <source>From File…</source>
        <translation>ファイルから…</translation>
    </message>
    <message>
        <source>You can paste several lines. A final line break is left out.</source>
        <translation>複数行を貼り付けられます。末尾の改行は除かれます。</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>入力した内容を破棄しますか?</translation>
    </message>
</context>
<context>
    <name>nesoi::SubjectField</name>
    <message>
        <source>There is no application %1 yet: the web-hook waits for it.</source>
        <translation>アプリケーション %1 はまだありません: Web フックは作成されるのを待ちます。</translation>
    </message>
    <message>
        <source>There is no service %1 yet: the web-hook waits for it.</source>
        <translation>サービス %1 はまだありません: Web フックは作成されるのを待ちます。</translation>
    </message>
    <message>
        <source>&amp;Watches</source>
        <extracomment>Label of a field: the application or service that a web-hook watches.</extracomment>
        <translation>監視対象(&amp;W)</translation>
    </message>
    <message>
        <source>A web-hook for a prefix needs release 0.6.0 on all nodes. Upgrade them, or enter one application.</source>
        <translation>プレフィックスの Web フックには、すべてのノードでリリース 0.6.0 が必要です。ノードをアップグレードするか、アプリケーションを 1 つ入力してください。</translation>
    </message>
    <message>
        <source>Enter /app/NAME for an application, /app/PREFIX* for several, or /srv/NAME for a service.</source>
        <extracomment>Keep &quot;/app/&quot; and &quot;/srv/&quot; as they are. NAME and PREFIX may be translated.</extracomment>
        <translation>アプリケーションは /app/名前、複数なら /app/プレフィックス*、サービスは /srv/名前 と入力してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::ThemeMenu</name>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the theme of the desktop.</extracomment>
        <translation>システムに従う(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <extracomment>Theme with dark text on a light background.</extracomment>
        <translation>ライト(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <extracomment>Theme with light text on a dark background.</extracomment>
        <translation>ダーク(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>テーマ(&amp;T)</translation>
    </message>
</context>
<context>
    <name>nesoi::TileList</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <extracomment>The last tile stands for the nodes or applications that have no tile of their own.</extracomment>
        <translation>
            <numerusform>ほか %Ln 件</numerusform>
        </translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>すべて表示</translation>
    </message>
</context>
<context>
    <name>nesoi::TimelineView</name>
    <message>
        <source>Undo…</source>
        <translation>元に戻す…</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>復元…</translation>
    </message>
    <message>
        <source>History</source>
        <extracomment>Title of a tab: the changes and rollouts of an application.</extracomment>
        <translation>履歴</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenForm</name>
    <message>
        <source>Path</source>
        <translation>パス</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>権限</translation>
    </message>
    <message>
        <source>Add Rule</source>
        <translation>ルールを追加</translation>
    </message>
    <message>
        <source>Remove this rule</source>
        <translation>このルールを削除</translation>
    </message>
    <message>
        <source>read</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>読み取り</translation>
    </message>
    <message>
        <source>read and write</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>読み取りと書き込み</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>なし</translation>
    </message>
    <message>
        <source>Permissions</source>
        <extracomment>Heading of a list of rules.</extracomment>
        <translation>権限</translation>
    </message>
    <message>
        <source>A rule also applies to everything below its path. If several rules match, the one with the longest path wins.</source>
        <translation>ルールは、そのパスの下にあるすべてにも適用されます。複数のルールが当てはまる場合は、パスが最も長いルールが優先されます。</translation>
    </message>
    <message>
        <source>Expires on</source>
        <extracomment>Check box, followed by a time.</extracomment>
        <translation>有効期限</translation>
    </message>
    <message>
        <source>Time of expiry</source>
        <translation>有効期限の日時</translation>
    </message>
    <message>
        <source>store (only secrets)</source>
        <extracomment>What a token may do at a path below /secrets: store new values, but read none.</extracomment>
        <translation>保存（シークレットのみ）</translation>
    </message>
    <message>
        <source>This token also has “trust” or “quota”. The form keeps them, and the Text tab shows them.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>このトークンには「trust」または「quota」もあります。フォームで編集しても保持され、テキストタブに表示されます。</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenPresetFields</name>
    <message>
        <source>Enter the full name of an existing application.</source>
        <translation>既存のアプリケーションの完全な名前を入力してください。</translation>
    </message>
    <message>
        <source>No secrets were added. %1</source>
        <extracomment>%1: a sentence.</extracomment>
        <translation>シークレットは追加されていません。%1</translation>
    </message>
    <message>
        <source>Instance: runs an application</source>
        <translation>インスタンス: アプリケーションを実行</translation>
    </message>
    <message>
        <source>CI: changes an application</source>
        <translation>CI: アプリケーションを変更</translation>
    </message>
    <message>
        <source>Reader: changes nothing</source>
        <translation>閲覧者: 変更不可</translation>
    </message>
    <message>
        <source>On call: changes all applications and services</source>
        <translation>オンコール: 全アプリケーションとサービスを変更</translation>
    </message>
    <message>
        <source>Prometheus: reads metrics and hosts</source>
        <translation>Prometheus: メトリクスとホストを読み取り</translation>
    </message>
    <message>
        <source>Preset</source>
        <extracomment>A ready-made set of permissions for a token.</extracomment>
        <translation>プリセット</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>アプリケーション</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>サービス</translation>
    </message>
    <message>
        <source>May read the &amp;secrets that the application uses now</source>
        <translation>アプリケーションが現在使用しているシークレットの読み取りを許可(&amp;S)</translation>
    </message>
    <message>
        <source>The console knows no application with this name. Check the spelling.</source>
        <translation>この名前のアプリケーションは見つかりません。つづりを確認してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::TokensPage</name>
    <message>
        <source>never</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>You use the token “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>トークン「%1」を使用しています。</translation>
    </message>
    <message>
        <source>There are no tokens yet</source>
        <translation>トークンはまだありません</translation>
    </message>
    <message>
        <source>Create one for each application or person. A token defines what its owner has permission to read and change.</source>
        <translation>アプリケーションまたは人ごとに作成してください。所有者が何を読み取り変更できるかを定めます。</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>トークン</translation>
    </message>
    <message>
        <source>&amp;New Token…</source>
        <translation>新しいトークン(&amp;N)…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名前</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>ルール</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>有効期限</translation>
    </message>
    <message>
        <source>secret revoked</source>
        <extracomment>State of a token, in place of the time at which it expires.</extracomment>
        <translation>シークレット失効済み</translation>
    </message>
    <message>
        <source>This token cannot be used. Delete it, or save a change to get a new secret.</source>
        <translation>このトークンは使用できません。削除するか、変更を保存して新しいシークレットを取得してください。</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>ローテーション…</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>%1 のローテーション</translation>
    </message>
    <message>
        <source>Overlap in minutes</source>
        <translation>併用期間 (分)</translation>
    </message>
    <message>
        <source>The token gets a new secret. The previous one stays valid for this time, so that its users can switch. After a leak, enter 0.</source>
        <translation>トークンに新しいシークレットが発行されます。切り替えのため、以前のものはこの期間だけ有効です。漏えいした場合は 0 を入力してください。</translation>
    </message>
    <message>
        <source>Rotate</source>
        <translation>ローテーション</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>期限切れ</translation>
    </message>
</context>
<context>
    <name>nesoi::UnsavedGuard</name>
    <message>
        <source>Unsaved Changes</source>
        <translation>未保存の変更</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) were not saved. Discard them?</source>
        <translation>
            <numerusform>%n 件の変更が保存されていません。破棄しますか?</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep &amp;Editing</source>
        <extracomment>Button: closes this question, so that the user can save the changes.</extracomment>
        <translation>編集を続ける(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <extracomment>Button: discards the unsaved changes.</extracomment>
        <translation>変更を破棄(&amp;D)</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionDiff</name>
    <message>
        <source>The difference is not known: the history does not have the earlier version.</source>
        <translation>差分は不明です: 履歴に前のバージョンがありません。</translation>
    </message>
    <message>
        <source>The difference is not known. %1</source>
        <translation>差分は不明です。%1</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionList</name>
    <message>
        <source>Changes</source>
        <translation>変更</translation>
    </message>
    <message>
        <source>The history could not be read. %1</source>
        <translation>履歴を読み込めませんでした。%1</translation>
    </message>
    <message numerus="yes">
        <source>Reading the history: %Ln change(s) so far…</source>
        <translation>
            <numerusform>履歴を読み込み中: 現時点で変更 %Ln 件…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Only the newest %Ln change(s) have been read.</source>
        <translation>
            <numerusform>最新の変更 %Ln 件だけを読み込みました。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln change(s).</source>
        <extracomment>%1: the number of changes that the filter leaves.</extracomment>
        <translation>
            <numerusform>変更 %Ln 件中 %1 件。</numerusform>
        </translation>
    </message>
    <message>
        <source>The history has no changes here.</source>
        <translation>ここには変更の履歴がありません。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s).</source>
        <translation>
            <numerusform>変更 %Ln 件。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The history has %Ln gap(s): some versions are not kept.</source>
        <translation>
            <numerusform>履歴に %Ln 箇所の欠落があります: 一部のバージョンは保持されていません。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s) cannot be reached, and may have more changes.</source>
        <translation>
            <numerusform>%Ln 台のノードに接続できません。そこにほかの変更がある可能性があります。</numerusform>
        </translation>
    </message>
    <message>
        <source>The node reports that some versions are missing.</source>
        <translation>ノードから一部のバージョンが欠落していると報告されています。</translation>
    </message>
    <message>
        <source>This node is too old to list changed keys and rollouts.</source>
        <translation>このノードは古いため、変更されたキーとロールアウトを一覧表示できません。</translation>
    </message>
    <message>
        <source>Changes of hosts are left out.</source>
        <translation>ホストの変更は省略されています。</translation>
    </message>
    <message numerus="yes">
        <source>The keys of %Ln change(s) are not fully known.</source>
        <translation>
            <numerusform>%Ln 件の変更はキーの一部が不明です。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::VersionModel</name>
    <message>
        <source>%1, but overwritten</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. Another user changed it at the same time and won.</extracomment>
        <translation>%1 (上書き済み)</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>日時</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>リソース</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>変更</translation>
    </message>
    <message>
        <source>By</source>
        <extracomment>Title of a column: who made a change.</extracomment>
        <translation>変更者</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why a change was made.</extracomment>
        <translation>理由</translation>
    </message>
    <message>
        <source>%1, after a gap</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. The version before is missing in the history.</extracomment>
        <translation>%1 (欠落の後)</translation>
    </message>
    <message>
        <source>rollout waiting</source>
        <translation>ロールアウト待機中</translation>
    </message>
    <message>
        <source>rollout running</source>
        <translation>ロールアウト実行中</translation>
    </message>
    <message>
        <source>rollout promoted</source>
        <translation>ロールアウト昇格済み</translation>
    </message>
    <message>
        <source>rollout rolled back</source>
        <translation>ロールバック済み</translation>
    </message>
    <message>
        <source>rollout aborted</source>
        <translation>ロールアウト中止</translation>
    </message>
    <message>
        <source>rollout superseded</source>
        <translation>ロールアウト置き換え済み</translation>
    </message>
    <message>
        <source>rollout rejected</source>
        <translation>ロールアウト却下</translation>
    </message>
    <message>
        <source>rollout not started</source>
        <translation>ロールアウト開始失敗</translation>
    </message>
    <message>
        <source>stored without a trial</source>
        <translation>試行なしで保存</translation>
    </message>
    <message>
        <source>rollout, outcome unknown</source>
        <translation>ロールアウト（結果不明）</translation>
    </message>
    <message>
        <source>(not known)</source>
        <extracomment>It is not known which keys a change has changed.</extracomment>
        <translation>（不明）</translation>
    </message>
    <message>
        <source>Changed keys</source>
        <translation>変更されたキー</translation>
    </message>
    <message>
        <source>created</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>作成</translation>
    </message>
    <message>
        <source>changed</source>
        <extracomment>What happened to a resource: its content was changed.</extracomment>
        <translation>変更</translation>
    </message>
    <message>
        <source>deleted</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>削除</translation>
    </message>
    <message>
        <source>expired</source>
        <extracomment>What happened to a host: its last heartbeat is too long ago.</extracomment>
        <translation>期限切れ</translation>
    </message>
    <message>
        <source>came back</source>
        <extracomment>What happened to a host: it had expired and sent a heartbeat again.</extracomment>
        <translation>復帰</translation>
    </message>
    <message>
        <source>reverted automatically</source>
        <extracomment>What happened to an application: the cluster has brought its previous version back.</extracomment>
        <translation>自動で取り消し</translation>
    </message>
    <message>
        <source>urgent rollout</source>
        <translation>至急のロールアウト</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the short name of a version of a resource, such as 3f9c2ab.</extracomment>
        <translation>バージョン</translation>
    </message>
    <message>
        <source>secret %1</source>
        <extracomment>Among the keys that a change has changed. %1: name of a secret.</extracomment>
        <translation>シークレット %1</translation>
    </message>
    <message>
        <source>put back in service</source>
        <extracomment>What happened to a host.</extracomment>
        <translation>運用を再開</translation>
    </message>
    <message>
        <source>taken out of service</source>
        <translation>運用を停止</translation>
    </message>
    <message>
        <source>after %1</source>
        <extracomment>When a proposal was rejected. Only the time of the proposal is known, which is %1.</extracomment>
        <translation>%1 以降</translation>
    </message>
    <message>
        <source>Proposed by %1 on %2</source>
        <extracomment>%1: name of a user. %2: a date and a time.</extracomment>
        <translation>%1 が %2 に提案</translation>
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
        <translation>ファイルは空です。</translation>
    </message>
    <message>
        <source>%1 (added)</source>
        <extracomment>%1: path of a file in a folder.</extracomment>
        <translation>%1 (追加)</translation>
    </message>
    <message>
        <source>%1 (changed)</source>
        <translation>%1 (変更)</translation>
    </message>
    <message>
        <source>%1 (removed)</source>
        <translation>%1 (削除)</translation>
    </message>
    <message>
        <source>Patch for %1: %2</source>
        <extracomment>%1: name of a host or a label. %2: such as &quot;site.conf (changed)&quot;.</extracomment>
        <translation>%1 向けのパッチ: %2</translation>
    </message>
    <message>
        <source>The patch removes this file.</source>
        <translation>パッチはこのファイルを削除します。</translation>
    </message>
    <message>
        <source>Spelling of the patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>%1 のパッチの表記</translation>
    </message>
    <message>
        <source>Version of the secret %1</source>
        <extracomment>%1: name of a secret. A filter, such as &quot;url&quot;, escapes its value.</extracomment>
        <translation>シークレット %1 のバージョン</translation>
    </message>
    <message>
        <source>Filter for the secret %1</source>
        <translation>シークレット %1 のフィルター</translation>
    </message>
    <message>
        <source>Values that differ from the file</source>
        <translation>ファイルと一致しない値</translation>
    </message>
    <message>
        <source>Encoding of the file</source>
        <translation>ファイルの文字コード</translation>
    </message>
    <message>
        <source>Line break at the end</source>
        <translation>末尾の改行</translation>
    </message>
    <message>
        <source>Line breaks</source>
        <translation>改行コード</translation>
    </message>
    <message>
        <source>Format of the file</source>
        <translation>ファイルの形式</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>あり</translation>
    </message>
    <message>
        <source>no</source>
        <translation>なし</translation>
    </message>
    <message>
        <source>Other fields of the document</source>
        <translation>ドキュメントのほかのフィールド</translation>
    </message>
</context>
<context>
    <name>nesoi::WelcomePage</name>
    <message>
        <source>Welcome to Nesoi</source>
        <translation>Nesoi へようこそ</translation>
    </message>
    <message>
        <source>Connect to any node of your cluster. The console discovers the other nodes automatically.</source>
        <translation>クラスターのどのノードにでも接続できます。コンソールはほかのノードを自動的に検出します。</translation>
    </message>
    <message>
        <source>A&amp;ddress of a node</source>
        <translation>ノードのアドレス(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>接続(&amp;C)</translation>
    </message>
    <message>
        <source>Your connections</source>
        <translation>保存した接続</translation>
    </message>
    <message>
        <source>&amp;Manage connections…</source>
        <extracomment>Button: opens the list of saved connections.</extracomment>
        <translation>接続の管理(&amp;M)…</translation>
    </message>
    <message>
        <source>No cluster yet?</source>
        <translation>クラスターがまだありませんか?</translation>
    </message>
    <message>
        <source>Command that starts a cluster</source>
        <translation>クラスターを起動するコマンド</translation>
    </message>
    <message>
        <source>C&amp;opy</source>
        <extracomment>Button: copies a command to the clipboard.</extracomment>
        <translation>コピー(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Import a context file…</source>
        <extracomment>Button: opens a file with the addresses, the CA and a token of a cluster.</extracomment>
        <translation>コンテキストをインポート(&amp;I)…</translation>
    </message>
    <message>
        <source>The console keeps trying to connect.</source>
        <translation>自動で再試行します。</translation>
    </message>
    <message>
        <source>&amp;Retry now</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>今すぐ再試行(&amp;R)</translation>
    </message>
    <message>
        <source>To start a node on this computer, run this command. Then connect to 127.0.0.1:%1.</source>
        <extracomment>%1 is a port.</extracomment>
        <translation>このコンピューターでノードを起動するには、このコマンドを実行します。その後、127.0.0.1:%1 に接続してください。</translation>
    </message>
</context>
<context>
    <name>nesoi::WindowMenus</name>
    <message>
        <source>&amp;File</source>
        <translation>ファイル(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>表示(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <extracomment>Menu with commands that lead to other places in the program.</extracomment>
        <translation>移動(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>ヘルプ(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Connections…</source>
        <translation>接続一覧(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Disconnect</source>
        <translation>切断(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>終了(&amp;Q)</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>拡大(&amp;I)</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>縮小(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Normal size</source>
        <translation>標準のサイズ(&amp;N)</translation>
    </message>
    <message>
        <source>F&amp;ind anything…</source>
        <extracomment>Opens the command palette.</extracomment>
        <translation>何でも検索(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <extracomment>Returns to the previous place.</extracomment>
        <translation>戻る(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>進む(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>キーボードショートカット(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;About Nesoi</source>
        <translation>Nesoi について(&amp;A)</translation>
    </message>
    <message>
        <source>New &amp;Window</source>
        <translation>新しいウィンドウ(&amp;W)</translation>
    </message>
    <message>
        <source>Co&amp;mpare With…</source>
        <extracomment>Compares the cluster with another one or with a file.</extracomment>
        <translation>比較(&amp;M)…</translation>
    </message>
    <message>
        <source>Cl&amp;ose Window</source>
        <translation>ウィンドウを閉じる(&amp;O)</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>サインアウト(&amp;G)</translation>
    </message>
    <message>
        <source>Use Another &amp;Token…</source>
        <translation>別のトークンを使用(&amp;T)…</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>サインイン(&amp;I)…</translation>
    </message>
    <message>
        <source>Import a Context File…</source>
        <translation>コンテキストファイルをインポート…</translation>
    </message>
    <message>
        <source>Undo Last Change…</source>
        <extracomment>Undoes the last change that the user has sent to the cluster.</extracomment>
        <translation>最後の変更を元に戻す(&amp;Z)…</translation>
    </message>
</context>
<context>
    <name>nesoi::WriteNotice</name>
    <message>
        <source>The node has accepted the change alone, without the leader.</source>
        <translation>ノードはリーダーを介さず、単独で変更を受け付けました。</translation>
    </message>
    <message>
        <source>A change through another node may overwrite it, so check the history later.</source>
        <translation>別のノード経由の変更で上書きされる可能性があるため、後で履歴を確認してください。</translation>
    </message>
    <message>
        <source>The node has accepted the change</source>
        <translation>ノードは変更を受け付けました</translation>
    </message>
    <message>
        <source>Saved only on a node that is cut off</source>
        <translation>切り離されたノードにのみ保存されました</translation>
    </message>
</context>
</TS>
