<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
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
        <translation>这里还没有内容。请以 { 和 } 开始。</translation>
    </message>
    <message>
        <source>Expected a value: a string in &quot;quotes&quot;, a number, true, false, null, { } or [ ].</source>
        <translation>此处应为一个值：&quot;引号&quot; 中的字符串、数字、true、false、null、{ } 或 [ ]。</translation>
    </message>
    <message>
        <source>Expected a key in &quot;quotes&quot;.</source>
        <extracomment>The name of a member of a JSON object.</extracomment>
        <translation>此处应为 &quot;引号&quot; 中的键。</translation>
    </message>
    <message>
        <source>Expected a colon between the key and its value.</source>
        <translation>键与值之间应有冒号。</translation>
    </message>
    <message>
        <source>A comma or a closing bracket is missing before this.</source>
        <translation>此处之前缺少逗号或右括号。</translation>
    </message>
    <message>
        <source>Remove this comma: nothing follows before the closing bracket.</source>
        <translation>请去掉这个逗号：右括号之前没有其他内容。</translation>
    </message>
    <message>
        <source>This bracket does not match the last opening bracket.</source>
        <translation>这个括号与最后打开的括号不匹配。</translation>
    </message>
    <message>
        <source>This bracket is never closed.</source>
        <translation>这个括号没有闭合。</translation>
    </message>
    <message>
        <source>This string has no closing quote.</source>
        <translation>此字符串缺少结束引号。</translation>
    </message>
    <message>
        <source>Write this character as an escape sequence, such as \t for a tab.</source>
        <translation>请用转义写这个字符，例如制表符写作 \t。</translation>
    </message>
    <message>
        <source>After a backslash, JSON allows only &quot; \ / b f n r t and u with four hexadecimal digits. Write a backslash itself as \\.</source>
        <translation>在 JSON 中，反斜杠之后只能是 &quot; \ / b f n r t，或带四位十六进制数的 u。反斜杠本身写作 \\。</translation>
    </message>
    <message>
        <source>This is not a valid JSON number. If it is a string, put it in &quot;quotes&quot;.</source>
        <translation>这不是有效的 JSON 数字。如果是字符串，请放入 &quot;引号&quot; 中。</translation>
    </message>
    <message>
        <source>Only the words true, false and null are valid without quotes. Put any other text in &quot;quotes&quot;.</source>
        <translation>只有 true、false 和 null 可以不加引号。其他文本请放入 &quot;引号&quot; 中。</translation>
    </message>
    <message>
        <source>Unexpected text after the end of the JSON value.</source>
        <translation>此处不能再有内容：JSON 在此之前已经结束。</translation>
    </message>
    <message>
        <source>Expected an object in braces: { }.</source>
        <translation>此处应为花括号中的对象：{ }。</translation>
    </message>
    <message>
        <source>This is nested too deeply.</source>
        <translation>嵌套过深。</translation>
    </message>
    <message>
        <source>This number has too many digits to be stored exactly. Put it in &quot;quotes&quot;.</source>
        <translation>这个数字的位数过多，无法精确存储。请放入 &quot;引号&quot; 中。</translation>
    </message>
    <message>
        <source>This key is used twice here. Choose another one.</source>
        <translation>此键在这里使用了两次。请选择其他键。</translation>
    </message>
    <message>
        <source>This duration must be longer than 0 seconds, and at most 10 years.</source>
        <translation>此时长必须大于 0 秒，且不超过 10 年。</translation>
    </message>
    <message>
        <source>Expected a URL such as https://10.0.0.7:4322/nesoi, without spaces or “#”.</source>
        <translation>此处应为网址，例如 https://10.0.0.7:4322/nesoi，且不含空格和“#”。</translation>
    </message>
    <message>
        <source>A secret has 16 to 256 characters. The secret of another web-hook cannot be copied.</source>
        <translation>密钥的长度为 16 到 256 个字符。无法复制其他网络钩子的密钥。</translation>
    </message>
    <message>
        <source>A rule needs the path of an application or a service, such as /app/shop, a whole collection such as /srv, or a prefix such as /app/shop*.</source>
        <translation>规则需要应用或服务的路径（如 /app/shop）、整个集合（如 /srv），或前缀（如 /app/shop*）。</translation>
    </message>
    <message>
        <source>The field “config” is missing. It must hold the configuration.</source>
        <extracomment>Do not translate the word in quotes.</extracomment>
        <translation>缺少字段“config”。配置应放在该字段中。</translation>
    </message>
    <message>
        <source>Add the field “%1”.</source>
        <translation>请添加字段“%1”。</translation>
    </message>
    <message>
        <source>This must be the name of the resource. To change it, use More → Rename.</source>
        <translation>此处必须是资源的名称。要更改名称，请使用“更多”→“重命名”。</translation>
    </message>
    <message>
        <source>Endpoints must map names to strings, such as {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</source>
        <translation>端点必须是名称到字符串的映射，例如 {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}。</translation>
    </message>
    <message>
        <source>Expected true or false.</source>
        <translation>此处只能是 true 或 false。</translation>
    </message>
    <message>
        <source>Expected a timestamp in UTC, such as &quot;2027-01-31 12:00:00&quot;.</source>
        <translation>此处应为 UTC 时间戳，例如 &quot;2027-01-31 12:00:00&quot;。</translation>
    </message>
    <message>
        <source>“config” must match the values in the application&apos;s file. Edit the file on the “Configuration” tab.</source>
        <extracomment>Do not translate &quot;config&quot;.</extracomment>
        <translation>“config”的值必须与应用的文件一致。请在“配置”选项卡中编辑文件。</translation>
    </message>
    <message>
        <source>The patches in “for” need a format with keys. Remove them, or choose another format.</source>
        <extracomment>Do not translate &quot;for&quot;.</extracomment>
        <translation>“for”中的补丁需要带有键的格式。请移除补丁，或选择其他格式。</translation>
    </message>
    <message>
        <source>The file contains a character that its encoding, Latin-1, cannot represent. Remove it, or set “encoding” to utf-8 on the “Document” tab.</source>
        <extracomment>Do not translate &quot;encoding&quot;.</extracomment>
        <translation>文件含有其编码 Latin-1 不支持的字符。请移除该字符，或在“文档”选项卡中将“encoding”设为 utf-8。</translation>
    </message>
    <message>
        <source>%1 To keep the text as it is, choose the format “%2”.</source>
        <extracomment>%1: a sentence that says what is wrong. %2: such as &quot;YAML&quot;.</extracomment>
        <translation>%1要原样保留文本，请选择格式“%2”。</translation>
    </message>
    <message>
        <source>This is %1, not JSON.</source>
        <translation>这是 %1，不是 JSON。</translation>
    </message>
    <message>
        <source>JSON has no comments.</source>
        <translation>JSON 不支持注释。</translation>
    </message>
    <message>
        <source>Not valid as %1: %2.</source>
        <extracomment>%1: such as &quot;YAML&quot;. %2: the cause, in English.</extracomment>
        <translation>不是有效的 %1：%2。</translation>
    </message>
    <message>
        <source>Schema, with the patch “%1” in “for”: %2.</source>
        <extracomment>%1: name of a patch. %2: in English, such as &quot;pool.max must be at most 100&quot;. Do not translate &quot;for&quot;.</extracomment>
        <translation>Schema（应用“for”中的补丁“%1”后）：%2。</translation>
    </message>
    <message>
        <source>Schema: %1.</source>
        <extracomment>%1: in English, such as &quot;pool.max must be at most 100&quot;.</extracomment>
        <translation>Schema：%1。</translation>
    </message>
    <message>
        <source>JSON file</source>
        <extracomment>A format. It keeps comments and white space, unlike the format &quot;JSON&quot;.</extracomment>
        <translation>JSON 文件</translation>
    </message>
    <message>
        <source>Plain text</source>
        <extracomment>A format: any text.</extracomment>
        <translation>纯文本</translation>
    </message>
    <message>
        <source>Nesoi reads YAML 1.2. Programs that read YAML 1.1, such as Spring and PyYAML, get another value. Write strings in quotes, and numbers as plain decimals.</source>
        <translation>Nesoi 按 YAML 1.2 读取。Spring 和 PyYAML 等按 YAML 1.1 读取的程序会得到不同的值。请给字符串加引号，并用普通十进制书写数字。</translation>
    </message>
    <message>
        <source>Nesoi and YAML 1.2 read %1, but programs that read YAML 1.1, such as Spring and PyYAML, get %2. Write strings in quotes, and numbers as plain decimals.</source>
        <extracomment>%1, %2: two values, such as 10 and 8.</extracomment>
        <translation>Nesoi 和 YAML 1.2 读作 %1，而 Spring 和 PyYAML 等按 YAML 1.1 读取的程序会得到 %2。请给字符串加引号，并用普通十进制书写数字。</translation>
    </message>
    <message>
        <source>A word that begins with “!” is a tag, so Nesoi reads null, and PyYAML refuses the file. Put the value in quotes.</source>
        <translation>以“!”开头的词是标签，因此 Nesoi 读作 null，而 PyYAML 会拒绝该文件。请给值加引号。</translation>
    </message>
    <message>
        <source>This “---” adds an empty document. Nesoi reads a list of documents, but Spring ignores the empty one. Remove the line.</source>
        <translation>这个“---”会添加一个空文档。Nesoi 读作文档列表，而 Spring 会忽略空文档。请删除该行。</translation>
    </message>
    <message>
        <source>Spring can limit the document that begins here to a profile, but Nesoi always reads it. Use a separate application for each profile.</source>
        <translation>Spring 可以将从此处开始的文档限定于某个 profile，而 Nesoi 总是读取它。请为每个 profile 使用单独的应用。</translation>
    </message>
    <message>
        <source>Nesoi reads one key with dots, so the schema&apos;s rules for that path do not apply. Spring reads nested keys. Write them nested.</source>
        <translation>Nesoi 读作一个带点的键，因此 Schema 中该路径的规则不生效。Spring 则读作嵌套的键。请写成嵌套形式。</translation>
    </message>
    <message>
        <source>Nesoi cuts the comment from this value, but systemd and Python&apos;s configparser keep it. Move the comment to a line of its own.</source>
        <translation>Nesoi 会去掉此值后的注释，而 systemd 和 Python 的 configparser 会保留它。请将注释移到单独一行。</translation>
    </message>
    <message>
        <source>Nesoi keeps the “#” in this value, but the dotenv of Node.js ends the value there. Put the value in quotes.</source>
        <translation>Nesoi 会保留此值中的“#”，而 Node.js 的 dotenv 会在该处截断。请给值加引号。</translation>
    </message>
    <message>
        <source>Nesoi keeps the backticks around this value, but the dotenv of Node.js removes them. Use quotes instead.</source>
        <translation>Nesoi 会保留此值两端的反引号，而 Node.js 的 dotenv 会去掉它们。请改用引号。</translation>
    </message>
    <message>
        <source>Nesoi reads only this value of the key. Other programs also read the one in line %L1, or refuse the file.</source>
        <translation>Nesoi 只读取该键的这个值。其他程序还会读取第 %L1 行的值，或拒绝该文件。</translation>
    </message>
    <message>
        <source>Nesoi merges this section with the one in line %L1. Other programs keep them apart, or refuse the file.</source>
        <translation>Nesoi 会将此节与第 %L1 行的节合并。其他程序会分开处理，或拒绝该文件。</translation>
    </message>
    <message>
        <source>Nesoi keeps the backslash at the end of this line, but systemd continues the value in the next line. Write the value in one line.</source>
        <translation>Nesoi 会保留此行末尾的反斜杠，而 systemd 会在下一行继续该值。请将值写在一行内。</translation>
    </message>
    <message>
        <source>This line has a no-break space (U+00A0). It looks like a space, but Nesoi reads it as a part of the key or the value. Replace it with a space.</source>
        <translation>此行含有不换行空格（U+00A0）。它看起来像空格，但 Nesoi 会将其读作键或值的一部分。请替换为普通空格。</translation>
    </message>
    <message>
        <source>Nesoi reads this file as Unicode, but Java programs may read it as Latin-1. Write the characters outside of ASCII as \uXXXX.</source>
        <translation>Nesoi 按 Unicode 读取此文件，而 Java 程序可能按 Latin-1 读取。请将非 ASCII 字符写成 \uXXXX。</translation>
    </message>
    <message>
        <source>Nesoi skips the byte order mark of this file, but Java, Python&apos;s configparser and shells read it as text. Store the file without it.</source>
        <translation>Nesoi 会跳过此文件的字节顺序标记，而 Java、Python 的 configparser 和 shell 会将其读作文本。请保存不带该标记的文件。</translation>
    </message>
    <message>
        <source>Further places of this kind: %L1.</source>
        <translation>另有 %L1 处同类情况。</translation>
    </message>
    <message>
        <source>This change removes all keys of the configuration.</source>
        <translation>此更改会删除配置中的所有键。</translation>
    </message>
</context>
<context>
    <name>HookTexts</name>
    <message>
        <source>The last attempt timed out.</source>
        <translation>上次没有及时收到响应。</translation>
    </message>
    <message>
        <source>The last attempt could not reach the receiver.</source>
        <translation>上次无法连接到接收方。</translation>
    </message>
    <message>
        <source>In the last attempt, the TLS connection failed or was not trusted.</source>
        <translation>上次 TLS 连接失败或不受信任。</translation>
    </message>
    <message>
        <source>In the last attempt, the node was not allowed to send to this address.</source>
        <extracomment>The operators of a node decide where it may send notifications.</extracomment>
        <translation>上次不允许节点向该地址发送。</translation>
    </message>
    <message>
        <source>The last response had status %1.</source>
        <extracomment>%1: an HTTP status, such as 503.</extracomment>
        <translation>上次响应的状态码为 %1。</translation>
    </message>
    <message>
        <source>The next attempt is about to start.</source>
        <translation>即将重试。</translation>
    </message>
    <message>
        <source>Next attempt in %1.</source>
        <extracomment>When a notification is sent again. %1: a duration, such as &quot;8 s&quot;.</extracomment>
        <translation>%1后重试。</translation>
    </message>
    <message>
        <source>Idle</source>
        <extracomment>State of a web-hook, as a title: nothing has been delivered to it yet.</extracomment>
        <translation>空闲</translation>
    </message>
    <message>
        <source>Healthy</source>
        <extracomment>State of a web-hook, as a title.</extracomment>
        <translation>正常</translation>
    </message>
    <message>
        <source>Last Attempt Failed</source>
        <extracomment>State of a web-hook, as a title: a test was not received, and there is nothing else to send.</extracomment>
        <translation>上次尝试失败</translation>
    </message>
    <message>
        <source>Retrying</source>
        <extracomment>State of a web-hook, as a title: the last delivery failed and will be repeated.</extracomment>
        <translation>正在重试</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>State of a web-hook, as a title: deliveries have failed, and nothing is sent until there is a new change.</extracomment>
        <translation>失败</translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Title if the state of a web-hook is unknown.</extracomment>
        <translation>投递</translation>
    </message>
    <message numerus="yes">
        <source>%Ln attempt(s) in a row have failed.</source>
        <extracomment>How many deliveries to a web-hook have failed in a row.</extracomment>
        <translation>
            <numerusform>已连续失败 %Ln 次。</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing has been sent to this web-hook yet.</source>
        <translation>尚未向其发送任何内容。</translation>
    </message>
    <message>
        <source>The last notification was received %1.</source>
        <comment>%1 is how long ago</comment>
        <translation>上次通知已收到（%1）。</translation>
    </message>
    <message>
        <source>No notification is pending.</source>
        <translation>没有等待发送的内容。</translation>
    </message>
    <message>
        <source>Deliveries have stopped until %1 changes or a test succeeds.</source>
        <extracomment>%1: the resource that a web-hook watches, such as &quot;/app/shop&quot;.</extracomment>
        <translation>已放弃发送，直到 %1 更改或测试送达。</translation>
    </message>
    <message>
        <source>The last attempt sent nothing, because the leader could not write to its disk.</source>
        <translation>上次没有发送任何内容，因为领导者节点无法写入其磁盘。</translation>
    </message>
    <message>
        <source>Redirects are not followed. Enter the new address of the receiver.</source>
        <translation>不会跟随重定向。请输入接收方的新地址。</translation>
    </message>
    <message>
        <source>The receiver requires a signature or a password. Compare the secret with the one that the receiver uses, or add a user and a password to the address.</source>
        <translation>接收方要求签名或密码。请检查密钥是否与接收方使用的相同，或在地址中加上用户名和密码。</translation>
    </message>
    <message>
        <source>The receiver responds, but not at this address. Correct the path in the address.</source>
        <translation>接收方有响应，但不在此地址。请更正地址中的路径。</translation>
    </message>
    <message>
        <source>The receiver was reached, but reported an error. Check its response below, and its log.</source>
        <translation>已连接到接收方，但它出现了问题。请查看下面的响应和接收方的日志。</translation>
    </message>
    <message>
        <source>The receiver must respond first and do slow work afterwards. If it already does, a firewall may be dropping the requests.</source>
        <translation>接收方必须先响应，再处理耗时的工作。如果它响应很快，则可能是防火墙丢弃了请求。</translation>
    </message>
    <message>
        <source>Check that the receiver is running, that the host and port in its address are correct, and that no firewall blocks the nodes from reaching it.</source>
        <translation>请检查接收方是否在运行、其地址中的主机和端口是否正确，以及它与节点之间是否没有防火墙。</translation>
    </message>
    <message>
        <source>The receiver needs a certificate for its host name, issued by a CA that the nodes trust.</source>
        <translation>接收方需要一个针对其主机名、由节点信任的证书颁发机构签发的证书。</translation>
    </message>
    <message>
        <source>Choose another receiver, or allow this one with the --hook-allow option of the nodes.</source>
        <translation>请选择其他接收方，或用节点的选项 --hook-allow 允许此接收方。</translation>
    </message>
    <message>
        <source>Free up space on the leader&apos;s disk. See its log for details.</source>
        <translation>请释放领导者节点的磁盘空间。详情见其日志。</translation>
    </message>
</context>
<context>
    <name>SecretDialog</name>
    <message>
        <source>New Token</source>
        <translation>新建令牌</translation>
    </message>
    <message>
        <source>Copy the token %1 now. It will not be shown again.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>请立即复制令牌 %1。它不会再次显示。</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>复制并关闭(&amp;C)</translation>
    </message>
    <message>
        <source>The file was not saved: %1. Try again, or copy the token.</source>
        <extracomment>%1: the reason.</extracomment>
        <translation>文件未保存：%1。请重试，或复制令牌。</translation>
    </message>
    <message>
        <source>Only you can read the saved file. Use it with this command:</source>
        <translation>只有您可以读取保存的文件。请通过以下命令使用它：</translation>
    </message>
    <message>
        <source>The file has no CA, so clients must already trust the nodes.</source>
        <translation>文件中没有 CA，因此客户端必须已信任这些节点。</translation>
    </message>
    <message>
        <source>&amp;Save as Context File…</source>
        <translation>另存为上下文文件(&amp;S)…</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>Console of Nesoi, the configuration and service discovery server.</source>
        <translation>Nesoi（配置与服务发现服务器）的控制台。</translation>
    </message>
    <message>
        <source>Connects to the cluster that these nodes belong to; one is enough.</source>
        <extracomment>Help text of the option --connect.</extracomment>
        <translation>连接到这些节点所属的集群；一个就够。</translation>
    </message>
    <message>
        <source>ADDRESS[,ADDRESS…]</source>
        <extracomment>Placeholder for the value of the option --connect.</extracomment>
        <translation>地址[,地址…]</translation>
    </message>
    <message>
        <source>Unexpected argument “%1”. See --help.</source>
        <extracomment>%1 is an unexpected argument on the command line.</extracomment>
        <translation>意外的参数“%1”。请参阅 --help。</translation>
    </message>
</context>
<context>
    <name>nesoi::Age</name>
    <message>
        <source>just now</source>
        <translation>刚刚</translation>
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
            <numerusform>%n 分钟前</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n h ago</source>
        <translation>
            <numerusform>%n 小时前</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) ago</source>
        <translation>
            <numerusform>%n 天前</numerusform>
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
        <translation>%1 小时</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 天</translation>
    </message>
</context>
<context>
    <name>nesoi::ApiResponse</name>
    <message>
        <source>The node responded with %1 (%2).</source>
        <extracomment>%1 is an HTTP status code, such as 503. %2 is its name in English, such as &quot;Service Unavailable&quot;.</extracomment>
        <translation>节点返回 %1 (%2)。</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationList</name>
    <message>
        <source>Applications</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>按名称筛选</translation>
    </message>
    <message>
        <source>New Application…</source>
        <translation>新建应用…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln 个应用</numerusform>
        </translation>
    </message>
    <message>
        <source>No applications yet</source>
        <translation>还没有应用</translation>
    </message>
    <message>
        <source>An application has a name, and a configuration that its programs read and watch.</source>
        <translation>应用有一个名称和一份配置，其程序会读取并监视该配置。</translation>
    </message>
    <message>
        <source>The filter searches only names. A name must contain all the words.</source>
        <translation>只搜索名称；名称须包含所有词语。</translation>
    </message>
    <message>
        <source>Reading applications…</source>
        <translation>正在读取应用…</translation>
    </message>
    <message>
        <source>Applications appear as soon as a node can be reached.</source>
        <translation>一有节点响应，应用就会显示出来。</translation>
    </message>
    <message>
        <source>Only Failing</source>
        <translation>仅显示失败的</translation>
    </message>
    <message>
        <source>No application is known to be failing</source>
        <translation>没有已知失败的应用</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationModel</name>
    <message>
        <source>Name</source>
        <extracomment>Title of a column: the name of an application.</extracomment>
        <translation>名称</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when it was last changed.</extracomment>
        <translation>更新时间</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>How many instances serve with the application.</source>
        <translation>使用该应用提供服务的实例数量。</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>格式</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationsPage</name>
    <message>
        <source>Applications</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>&amp;New Application…</source>
        <translation>新建应用(&amp;N)…</translation>
    </message>
    <message>
        <source>Show Its &amp;Web-hooks</source>
        <translation>显示其网络钩子(&amp;W)</translation>
    </message>
    <message>
        <source>No application selected</source>
        <translation>未选择应用</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>在列表中选择一个应用即可查看和编辑。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s) selected</source>
        <translation>
            <numerusform>已选择 %Ln 个应用</numerusform>
        </translation>
    </message>
    <message>
        <source>New &amp;Token for This Application…</source>
        <translation>为此应用新建令牌(&amp;T)…</translation>
    </message>
    <message>
        <source>Delete Schema…</source>
        <translation>删除 Schema…</translation>
    </message>
</context>
<context>
    <name>nesoi::BannerView</name>
    <message>
        <source>Note</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>提示</translation>
    </message>
    <message>
        <source>Done</source>
        <extracomment>Read out by screen readers before a message about a success.</extracomment>
        <translation>完成</translation>
    </message>
    <message>
        <source>Warning</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>警告</translation>
    </message>
    <message>
        <source>Error</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>错误</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>Read out by screen readers. %1 is a word such as &quot;Error&quot;, %2 the message.</extracomment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Dismiss (Esc)</source>
        <extracomment>Tool tip of the button that closes a message.</extracomment>
        <translation>关闭 (Esc)</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>关闭</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more message(s)</source>
        <extracomment>Button in a message: shows the next of the hidden ones.</extracomment>
        <translation>
            <numerusform>还有 %Ln 条消息</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSearchBar</name>
    <message>
        <source>Time range</source>
        <translation>时间范围</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>任何时间</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>今天</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>昨天</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>最近 7 天</translation>
    </message>
    <message>
        <source>Start of the time range</source>
        <translation>时间范围的起点</translation>
    </message>
    <message>
        <source>End of the time range</source>
        <translation>时间范围的终点</translation>
    </message>
    <message>
        <source>Filter by any word, or like this: %1</source>
        <extracomment>%1: an example of a filter.</extracomment>
        <translation>按任意词筛选，或像这样：%1</translation>
    </message>
    <message>
        <source>Filter by path, author, key or reason</source>
        <translation>按路径、作者、键或原因筛选</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSet</name>
    <message>
        <source>Order of the keys</source>
        <translation>键的顺序</translation>
    </message>
    <message>
        <source>Order in %1</source>
        <translation>%1 中的顺序</translation>
    </message>
    <message>
        <source>The whole resource</source>
        <translation>整个资源</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>This choice makes line %L1 of the file invalid. Choose the changes around that line together.</source>
        <translation>按此选择，文件的第 %L1 行无效。请一并选择它前后的更改。</translation>
    </message>
    <message>
        <source>This choice is not valid: %1</source>
        <translation>此选择无效：%1</translation>
    </message>
    <message>
        <source>Line %L1</source>
        <translation>第 %L1 行</translation>
    </message>
    <message>
        <source>%1 (differs from the file)</source>
        <extracomment>%1: a key such as &quot;config.pool.max&quot;.</extracomment>
        <translation>%1（与文件不一致）</translation>
    </message>
    <message>
        <source>This choice makes the file invalid. Choose adjacent changes together.</source>
        <translation>按此选择，文件无效。请一并选择相邻的更改。</translation>
    </message>
    <message>
        <source>The format of the file cannot hold the chosen value of “%1”. Leave out that change, or choose the change of the file, too.</source>
        <translation>文件的格式无法表示“%1”的所选值。请排除该更改，或同时选择对文件的更改。</translation>
    </message>
    <message>
        <source>This choice has a character that the file&apos;s encoding, Latin-1, cannot represent. Leave out that change, or choose the change of the encoding, too.</source>
        <translation>此选择含有文件编码 Latin-1 不支持的字符。请排除该更改，或同时选择对编码的更改。</translation>
    </message>
    <message>
        <source>The file sets “%1” several times, so it is not clear which line to change. Leave out that change, and edit the file.</source>
        <translation>文件多次设置了“%1”，无法确定要更改哪一行。请排除该更改，然后编辑文件。</translation>
    </message>
    <message>
        <source>A YAML anchor shares the value of “%1” with other keys. Choose their changes together.</source>
        <translation>YAML 锚点使“%1”的值与其他键共享。请一并选择它们的更改。</translation>
    </message>
    <message>
        <source>This choice adds or removes only a part of a document of the file. Choose the changes around its line “---” together.</source>
        <translation>此选择只添加或移除文件中某个文档的一部分。请一并选择其“---”行前后的更改。</translation>
    </message>
    <message>
        <source>The layout of the file leaves no place for the chosen value of “%1”. Choose all changes of the file, or edit it.</source>
        <translation>文件的布局中没有位置写入“%1”的所选值。请选择文件的全部更改，或编辑文件。</translation>
    </message>
    <message>
        <source>Comments, order and layout</source>
        <extracomment>A change of a file that changes no value.</extracomment>
        <translation>注释、顺序和布局</translation>
    </message>
    <message>
        <source>Create the resource</source>
        <translation>创建资源</translation>
    </message>
    <message>
        <source>All patches</source>
        <translation>所有补丁</translation>
    </message>
    <message>
        <source>Patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>用于 %1 的补丁</translation>
    </message>
    <message>
        <source>%1 (patch for %2)</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. %2: name of a host or a label.</extracomment>
        <translation>%1（用于 %2 的补丁）</translation>
    </message>
    <message>
        <source>Versions of secrets</source>
        <translation>密钥版本</translation>
    </message>
    <message>
        <source>%1 (not in the configuration)</source>
        <extracomment>A key that is in the document of an application, but not in its configuration.</extracomment>
        <translation>%1（不在配置中）</translation>
    </message>
    <message>
        <source>Spelling of the patches</source>
        <translation>补丁的写法</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeView</name>
    <message>
        <source>secret</source>
        <extracomment>A note on a change: it has a password or a key.</extracomment>
        <translation>密钥</translation>
    </message>
    <message>
        <source>for some hosts</source>
        <extracomment>A note on a change: it only applies to certain hosts.</extracomment>
        <translation>仅限部分主机</translation>
    </message>
    <message>
        <source>List of changes</source>
        <translation>更改列表</translation>
    </message>
    <message>
        <source>Choose &amp;All Changes</source>
        <translation>选择全部更改(&amp;A)</translation>
    </message>
    <message>
        <source>Choose &amp;No Change</source>
        <translation>不选任何更改(&amp;N)</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes are chosen.</source>
        <translation>已选择 %L1 项更改，共 %L2 项。</translation>
    </message>
    <message>
        <source>left out before</source>
        <extracomment>A note on a change: the user has cleared its checkbox in an earlier review.</extracomment>
        <translation>之前已排除</translation>
    </message>
    <message>
        <source>Key</source>
        <extracomment>Title of a column with the keys of a configuration.</extracomment>
        <translation>键</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangesPage</name>
    <message>
        <source>Then</source>
        <translation>当时</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>&amp;Compare With Now…</source>
        <extracomment>Button: asks for an earlier point in time.</extracomment>
        <translation>与现在比较(&amp;C)…</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>What this change did</source>
        <translation>此更改的内容</translation>
    </message>
    <message>
        <source>What is different now</source>
        <translation>现在的不同</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges a change that was lost with the current version.</extracomment>
        <translation>合并(&amp;M)…</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Brings an old version back.</extracomment>
        <translation>恢复(&amp;R)…</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>JSON Lines (*.jsonl)</source>
        <extracomment>Kinds of files. &quot;JSON Lines&quot; is the name of a format.</extracomment>
        <translation>JSON Lines (*.jsonl)</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>文本 (*.txt)</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>无法写入 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) were exported</source>
        <translation>
            <numerusform>已导出 %Ln 处更改</numerusform>
        </translation>
    </message>
    <message>
        <source>The list is paused and does not show new changes.</source>
        <translation>列表已暂停，不显示新的更改。</translation>
    </message>
    <message>
        <source>Who changed what. Select two versions of a resource to compare them, or several changes to undo them.</source>
        <translation>谁更改了什么。选择同一资源的两个版本即可比较，选择多处更改即可撤销。</translation>
    </message>
    <message>
        <source>Con&amp;tinue</source>
        <extracomment>Button: the list no longer follows changes.</extracomment>
        <translation>继续(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>暂停(&amp;P)</translation>
    </message>
    <message>
        <source>Restores this version. Shows the difference before anything is sent.</source>
        <translation>恢复此版本。发送前先显示差异。</translation>
    </message>
    <message>
        <source>&amp;Undo…</source>
        <extracomment>Undoes the selected changes.</extracomment>
        <translation>撤销(&amp;U)…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>导出(&amp;X)…</translation>
    </message>
    <message>
        <source>Some selected changes will not be undone, because later changes to the same resource are not selected.</source>
        <translation>部分所选更改不会撤销，因为未选择同一资源之后的更改。</translation>
    </message>
    <message>
        <source>Writes the listed changes to a file, including older ones</source>
        <translation>将列出的更改写入文件，包括较早的更改</translation>
    </message>
    <message>
        <source>&amp;Load All</source>
        <extracomment>Button: reads the whole history.</extracomment>
        <translation>全部加载(&amp;L)</translation>
    </message>
    <message>
        <source>Show h&amp;osts</source>
        <translation>显示主机(&amp;O)</translation>
    </message>
    <message>
        <source>Each instance updates its host record when it gets a new configuration</source>
        <translation>每个实例收到新配置时都会更改其主机</translation>
    </message>
    <message>
        <source>State at</source>
        <extracomment>Label before a date and a time.</extracomment>
        <translation>比较时间点</translation>
    </message>
    <message>
        <source>The history no longer has that change</source>
        <translation>历史记录中已没有该更改</translation>
    </message>
    <message>
        <source>Compare an earlier state with now</source>
        <translation>将较早的状态与现在比较</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>Lists what was different at an earlier time, and lets you restore it</source>
        <translation>列出较早时间点的不同之处，并可将其恢复</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) selected</source>
        <translation>
            <numerusform>已选择 %Ln 处更改</numerusform>
        </translation>
    </message>
    <message>
        <source>A change on another node has overwritten this one.</source>
        <translation>另一个节点上的更改覆盖了此更改。</translation>
    </message>
    <message>
        <source>Apply &amp;Again…</source>
        <extracomment>Button: repeats a change that another one has overwritten.</extracomment>
        <translation>重新应用(&amp;A)…</translation>
    </message>
    <message>
        <source>Undoes the selected changes, and keeps the later ones. Shows the differences before anything is sent.</source>
        <translation>撤销所选更改，并保留之后的更改。发送前先显示差异。</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterClient</name>
    <message>
        <source>Cannot reach any node of the cluster.</source>
        <translation>无法连接到集群中的任何节点。</translation>
    </message>
    <message>
        <source>%1 responds, but it is not a Nesoi node.</source>
        <translation>%1 有响应，但不是 Nesoi 节点。</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster, “%2”.</source>
        <translation>%1 属于另一个集群“%2”。</translation>
    </message>
    <message>
        <source>No address of a node is known.</source>
        <translation>不知道任何节点的地址。</translation>
    </message>
    <message>
        <source>The connection to the node was lost before it responded.</source>
        <translation>节点尚未响应，连接就断开了。</translation>
    </message>
    <message>
        <source>Nothing was sent, because the connection is read-only.</source>
        <translation>没有发送任何内容，因为此连接为只读。</translation>
    </message>
    <message>
        <source>%1 is cut off from the majority of its cluster.</source>
        <extracomment>%1 is the address of a node, which cannot reach more than half of the members.</extracomment>
        <translation>%1 已与集群中的多数节点失去联系。</translation>
    </message>
    <message>
        <source>%1 may have outdated data.</source>
        <extracomment>%1 is the address of a node.</extracomment>
        <translation>%1 的数据可能已过时。</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterMap</name>
    <message>
        <source>Map of the cluster</source>
        <translation>集群地图</translation>
    </message>
    <message>
        <source>Offline. This was the state %1 ago.</source>
        <extracomment>%1 is a duration, such as &quot;3 minutes&quot;</extracomment>
        <translation>离线。这是 %1前的状态。</translation>
    </message>
    <message>
        <source>The table below lists the same nodes.</source>
        <translation>下方的表格列出了相同的节点。</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <extracomment>Button of a map</extracomment>
        <translation>放大</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <extracomment>Button of a map</extracomment>
        <translation>缩小</translation>
    </message>
    <message>
        <source>Show all nodes</source>
        <extracomment>Button of a map</extracomment>
        <translation>显示所有节点</translation>
    </message>
</context>
<context>
    <name>nesoi::CommandPalette</name>
    <message>
        <source>Command palette</source>
        <translation>命令面板</translation>
    </message>
    <message>
        <source>Find an application, a service, a command…</source>
        <translation>查找应用、服务、命令…</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>查找</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>查找结果</translation>
    </message>
    <message>
        <source>No matches. Try fewer letters.</source>
        <extracomment>Shown in the command palette if no command and no resource matches the text.</extracomment>
        <translation>没有匹配项。请少输入几个字母。</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareDialog</name>
    <message>
        <source>Differences: %1 of %2 are shown. Equal: %3.</source>
        <translation>差异：显示 %1 / %2。相同：%3。</translation>
    </message>
    <message>
        <source>Comparing…</source>
        <translation>正在比较…</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>正在连接 %1…</translation>
    </message>
    <message>
        <source>only in %1</source>
        <extracomment>A resource exists only there. %1: name of a cluster or a file, or a time.</extracomment>
        <translation>仅在 %1 中</translation>
    </message>
    <message>
        <source>different</source>
        <extracomment>A resource exists in two clusters, but with different contents.</extracomment>
        <translation>不同</translation>
    </message>
    <message>
        <source>All differences</source>
        <translation>全部差异</translation>
    </message>
    <message>
        <source>Copy to %1</source>
        <extracomment>Title of a dialog. %1: name of a cluster.</extracomment>
        <translation>复制到 %1</translation>
    </message>
    <message>
        <source>Compare %1 With %2</source>
        <extracomment>Title of a dialog. Both are names of clusters or files, or times.</extracomment>
        <translation>比较 %1 与 %2</translation>
    </message>
    <message>
        <source>Which differences are shown</source>
        <translation>显示哪些差异</translation>
    </message>
    <message>
        <source>Filter by path</source>
        <translation>按路径筛选</translation>
    </message>
    <message>
        <source>&amp;Hosts</source>
        <translation>主机(&amp;H)</translation>
    </message>
    <message>
        <source>The hosts of two clusters always differ</source>
        <translation>两个集群的主机总是不同</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>资源</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>Copy to %1…</source>
        <translation>复制到 %1…</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>此连接为只读</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent</source>
        <translation>发送前先显示差异</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>文件不完整：其字段“gaps”列出了缺少的内容。</translation>
    </message>
    <message>
        <source>%1 could not be read. %2</source>
        <extracomment>%1: name of a cluster or a file, or a time. %2: a sentence.</extracomment>
        <translation>无法读取 %1。%2</translation>
    </message>
    <message>
        <source>Restore %1 to Its State at %2</source>
        <extracomment>Title of a dialog. %1: name of a cluster. %2: a time.</extracomment>
        <translation>将 %1 恢复到 %2 的状态</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) restored in %1</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>已在 %1 中恢复 %Ln 个资源</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) copied to %1</source>
        <translation>
            <numerusform>已将 %Ln 个资源复制到 %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. The “Undo” button is in the main window.</source>
        <extracomment>%1: what was done.</extracomment>
        <translation>%1。“撤销”按钮在主窗口中。</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Button: brings back the earlier versions of the selected resources.</extracomment>
        <translation>恢复(&amp;R)…</translation>
    </message>
    <message>
        <source>Not compared, because you may read them on only one side: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>未比较，因为您只能在一侧读取：%1</translation>
    </message>
    <message>
        <source>%1 does not exist.</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>%1 不存在。</translation>
    </message>
    <message>
        <source>Differences: %L1. Schemas and web-hooks are not compared.</source>
        <translation>差异：%L1 处。不比较 Schema 和网络钩子。</translation>
    </message>
    <message>
        <source>The chosen keys were copied to %1</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>所选的键已复制到 %1</translation>
    </message>
    <message>
        <source>&amp;Try Again</source>
        <translation>重试(&amp;T)</translation>
    </message>
    <message>
        <source>Cannot reach %1</source>
        <extracomment>%1: name of a cluster, or address of a node.</extracomment>
        <translation>无法连接到 %1</translation>
    </message>
    <message>
        <source>Nothing was compared</source>
        <translation>未比较任何内容</translation>
    </message>
    <message>
        <source>Schemas and web-hooks are not compared.</source>
        <translation>不比较 Schema 和网络钩子。</translation>
    </message>
    <message>
        <source>Tokens, policies, secrets and rollouts are not compared.</source>
        <translation>不比较令牌、策略、密钥和灰度发布。</translation>
    </message>
    <message>
        <source>The two applications are equal</source>
        <translation>两个应用相同</translation>
    </message>
    <message>
        <source>No difference matches the filters</source>
        <translation>没有符合筛选条件的差异</translation>
    </message>
    <message>
        <source>No differences, but not everything could be compared</source>
        <translation>没有差异，但部分内容无法比较</translation>
    </message>
    <message>
        <source>Only the hosts differ</source>
        <translation>只有主机不同</translation>
    </message>
    <message>
        <source>No application matches %1 or %2</source>
        <extracomment>Both are patterns for names, such as staging-*.</extracomment>
        <translation>没有与 %1 或 %2 匹配的应用</translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln pair(s) of applications</source>
        <translation>
            <numerusform>相同：%Ln 对应用</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each node</source>
        <translation>
            <numerusform>相同：每个节点上 %Ln 个资源</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each side</source>
        <translation>
            <numerusform>相同：每侧 %Ln 个资源</numerusform>
        </translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>按名称筛选</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>应用</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareWithDialog</name>
    <message>
        <source>Compare With a File</source>
        <translation>与文件比较</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Compare %1 With</source>
        <extracomment>Title of a dialog. %1: name of a cluster or an application. The user then chooses another one.</extracomment>
        <translation>选择与 %1 比较的对象</translation>
    </message>
    <message>
        <source>&amp;Saved connection, or address of a node</source>
        <translation>已保存的连接或节点地址(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;File…</source>
        <extracomment>Button: compares the cluster with an exported file.</extracomment>
        <translation>文件(&amp;F)…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>&amp;Compare</source>
        <translation>比较(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Application</source>
        <translation>应用(&amp;A)</translation>
    </message>
    <message>
        <source>Each pattern must be a valid name with exactly one *.</source>
        <translation>每个模式都必须是恰好含有一个 * 的有效名称。</translation>
    </message>
    <message>
        <source>The two patterns must differ.</source>
        <translation>两个模式必须不同。</translation>
    </message>
    <message>
        <source>&amp;Pairs of applications in this cluster</source>
        <translation>此集群中的成对应用(&amp;P)</translation>
    </message>
    <message>
        <source>Pattern for the left side</source>
        <translation>左侧的模式</translation>
    </message>
    <message>
        <source>Pattern for the right side</source>
        <translation>右侧的模式</translation>
    </message>
    <message>
        <source>The * stands for the part of the name that both applications of a pair share.</source>
        <translation>* 代表一对应用的名称中相同的部分。</translation>
    </message>
</context>
<context>
    <name>nesoi::Comparisons</name>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>无法读取 %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ConfigEditor</name>
    <message>
        <source>The stored file does not match these values, which are what programs receive. To change them, first choose a format below. Doing so replaces the file.</source>
        <translation>存储的文件与程序获取的这些值不一致。要更改这些值，请先在下方选择格式。这会替换该文件。</translation>
    </message>
    <message>
        <source>The configuration cannot be shown. Fix the error on the “Document” tab first.</source>
        <translation>无法显示配置。请先更正“文档”选项卡中的内容。</translation>
    </message>
    <message>
        <source>Format</source>
        <extracomment>Of a configuration, such as YAML.</extracomment>
        <translation>格式</translation>
    </message>
    <message>
        <source>With “JSON”, only the values are stored. All other formats store the text as a file, with its comments.</source>
        <translation>选择“JSON”时只存储值。其他格式都会将文本连同注释存储为文件。</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>配置</translation>
    </message>
    <message>
        <source>The configuration has an error. To fix it, show the file for all instances.</source>
        <translation>配置有错误。要修正它，请显示适用于所有实例的文件。</translation>
    </message>
</context>
<context>
    <name>nesoi::Connection</name>
    <message>
        <source>“%1” is not an address. Addresses look like 10.0.0.1:6553, node1:6553 or [::1]:6553.</source>
        <extracomment>%1 is the text that the user entered.</extracomment>
        <translation>“%1”不是地址。地址的形式如 10.0.0.1:6553、node1:6553 或 [::1]:6553。</translation>
    </message>
    <message>
        <source>The port in “%1” must be from 1 to 65535.</source>
        <translation>“%1”中的端口必须在 1 到 65535 之间。</translation>
    </message>
    <message>
        <source>Enter the address of at least one node.</source>
        <translation>请至少给出一个节点的地址。</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionBand</name>
    <message>
        <source>Read-only: the console changes nothing here</source>
        <translation>只读：控制台不会更改此处的任何内容</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionChip</name>
    <message>
        <source>Not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>正在连接…</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>已连接</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>离线</translation>
    </message>
    <message>
        <source>Last node: %1</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>上一个节点：%1</translation>
    </message>
    <message>
        <source>Node: %1</source>
        <translation>节点：%1</translation>
    </message>
    <message>
        <source>Click to choose another connection.</source>
        <translation>点击可选择其他连接。</translation>
    </message>
    <message>
        <source>Sign-in needed</source>
        <translation>需要登录</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionControl</name>
    <message>
        <source>Now connected to %1, because %2 no longer responds.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>%2 不再响应，现已连接到 %1。</translation>
    </message>
    <message>
        <source>Now connected to %1 instead of %2.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>现已从 %2 改为连接到 %1。</translation>
    </message>
    <message>
        <source>This node&apos;s data may be out of date, and your changes will reach the other nodes only later.</source>
        <translation>此节点的数据可能已过时，所做的更改要稍后才能到达其他节点。</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more.</source>
        <translation>集群不再接受您的令牌。</translation>
    </message>
    <message>
        <source>Sign in to see its data.</source>
        <translation>请登录以查看其数据。</translation>
    </message>
    <message>
        <source>The node accepts only HTTPS.</source>
        <translation>该节点只接受 HTTPS。</translation>
    </message>
    <message>
        <source>Its disk refuses writes, or it is catching up with the other nodes.</source>
        <translation>其磁盘无法写入，或者它正在与其他节点同步数据。</translation>
    </message>
    <message>
        <source>%1 could not be imported</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>无法导入 %1</translation>
    </message>
    <message>
        <source>Cannot check whether the context file is for this cluster</source>
        <translation>无法检查上下文文件是否适用于此集群</translation>
    </message>
    <message>
        <source>Your token has expired.</source>
        <translation>您的令牌已过期。</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionDialog</name>
    <message>
        <source>New connection</source>
        <extracomment>Entry in the list of connections that has no name and no address yet.</extracomment>
        <translation>新连接</translation>
    </message>
    <message>
        <source>Last used: %1</source>
        <translation>上次使用：%1</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>连接管理</translation>
    </message>
    <message>
        <source>Saved connections</source>
        <translation>已保存的连接</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <extracomment>Button: adds a connection.</extracomment>
        <translation>添加(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <extracomment>Button: removes a connection from the list.</extracomment>
        <translation>移除(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <extracomment>Name of a connection.</extracomment>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>Such as “Production”; may be empty</source>
        <translation>例如“生产环境”；可以留空</translation>
    </message>
    <message>
        <source>A&amp;ddresses of nodes</source>
        <translation>节点地址(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>连接(&amp;C)</translation>
    </message>
    <message>
        <source>C&amp;olour of the window</source>
        <extracomment>The colour that marks a connection.</extracomment>
        <translation>窗口颜色(&amp;O)</translation>
    </message>
    <message>
        <source>None</source>
        <extracomment>No colour.</extracomment>
        <translation>无</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>红色</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>橙色</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>绿色</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>蓝色</translation>
    </message>
    <message>
        <source>Connect in New &amp;Window</source>
        <extracomment>Button: connects to a cluster in a new window.</extracomment>
        <translation>在新窗口中连接(&amp;W)</translation>
    </message>
    <message>
        <source>Read-on&amp;ly: the console changes nothing in this cluster</source>
        <translation>只读：控制台不会更改此集群中的任何内容(&amp;E)</translation>
    </message>
    <message>
        <source>Also deletes the saved token of the connection.</source>
        <translation>同时删除此连接已保存的令牌。</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>登录(&amp;I)…</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>退出登录(&amp;G)</translation>
    </message>
    <message>
        <source>One is enough: the console saves the addresses of the other nodes, and uses them while this one is down.</source>
        <translation>一个即可：控制台会保存其他节点的地址，并在此节点宕机时使用它们。</translation>
    </message>
</context>
<context>
    <name>nesoi::Connector</name>
    <message>
        <source>Unknown Certificate</source>
        <translation>未知证书</translation>
    </message>
    <message>
        <source>This computer does not trust the certificate of the node.</source>
        <translation>此计算机不信任该节点的证书。</translation>
    </message>
    <message>
        <source>%1

Accept the certificate only if it has the same SHA-256 fingerprint on the node:
%2

To see the fingerprint, run this command on the node:
openssl x509 -noout -fingerprint -sha256 -in FILE</source>
        <extracomment>%1: the reason. %2: 32 numbers. The command stays as it is.</extracomment>
        <translation>%1

仅当节点上的 SHA-256 指纹与此相同时才接受：
%2

在节点上可用以下命令显示：
openssl x509 -noout -fingerprint -sha256 -in FILE</translation>
    </message>
    <message>
        <source>Accept Certificate</source>
        <translation>接受证书</translation>
    </message>
    <message>
        <source>The provider has sent no refresh token, so you must sign in again when the ID token expires.</source>
        <translation>提供方未发送刷新令牌，因此 ID 令牌过期后需要重新登录。</translation>
    </message>
</context>
<context>
    <name>nesoi::Console</name>
    <message>
        <source>Search for “%1” in contents</source>
        <extracomment>Entry of the command palette: searches the contents of all resources for the text that was typed.</extracomment>
        <translation>在内容中搜索“%1”</translation>
    </message>
    <message>
        <source>Unsent changes will be lost if the console exits</source>
        <translation>如果控制台退出，未发送的更改将丢失</translation>
    </message>
    <message>
        <source>Unsent changes from an earlier session were restored</source>
        <translation>已恢复之前运行时未发送的更改</translation>
    </message>
    <message>
        <source>Show</source>
        <extracomment>Button: opens the first resource that has unsent changes.</extracomment>
        <translation>显示</translation>
    </message>
    <message numerus="yes">
        <source>Reading the cluster&apos;s data: %Ln resource(s) so far…</source>
        <extracomment>The total number of resources is not known.</extracomment>
        <translation>
            <numerusform>正在读取集群中的内容：目前 %Ln 个资源…</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>转到 %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ContextImport</name>
    <message>
        <source>Import a Context File</source>
        <translation>导入上下文文件</translation>
    </message>
    <message>
        <source>The file is too large to be a context file.</source>
        <translation>文件过大，不是上下文文件。</translation>
    </message>
    <message>
        <source>This is not a valid context file: %1. Choose the admin.context from nesoid --init, or ask your administrator for a new file.</source>
        <extracomment>%1 is an English phrase, such as &quot;it is empty&quot;. The command and the file name stay as they are.</extracomment>
        <translation>这不是有效的上下文文件：%1。请选择 nesoid --init 生成的 admin.context，或向管理员索取新文件。</translation>
    </message>
    <message>
        <source>The certificate in the file is damaged. Ask your administrator for a new file.</source>
        <translation>文件中的证书已损坏。请向管理员索取新文件。</translation>
    </message>
    <message>
        <source>The token in the file is damaged. Ask your administrator for a new file.</source>
        <translation>文件中的令牌已损坏。请向管理员索取新文件。</translation>
    </message>
    <message numerus="yes">
        <source>The file names %Ln node(s):</source>
        <extracomment>The addresses follow.</extracomment>
        <translation>
            <numerusform>文件列出了 %Ln 个节点：</numerusform>
        </translation>
    </message>
    <message>
        <source>This replaces the token and the CA of the connection “%1”.</source>
        <translation>这将替换连接“%1”的令牌和 CA。</translation>
    </message>
    <message>
        <source>All users of this computer can read the token in this file. Delete the file after the import.</source>
        <translation>此计算机的所有用户都可以读取此文件中的令牌。请在导入后删除该文件。</translation>
    </message>
    <message>
        <source>The file has no token, so you may have to sign in.</source>
        <translation>文件中没有令牌，您可能需要登录。</translation>
    </message>
    <message>
        <source>Import and Connect</source>
        <translation>导入并连接</translation>
    </message>
    <message>
        <source>Name of the connection, such as Production</source>
        <translation>连接名称，如“生产环境”</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyLinkAction</name>
    <message>
        <source>The link was copied: %1</source>
        <translation>已复制链接：%1</translation>
    </message>
    <message>
        <source>Copy Link</source>
        <extracomment>Copies the address of what the console shows, for a web browser.</extracomment>
        <translation>复制链接</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyPlan</name>
    <message>
        <source>Tick the keys that you want to copy. All others stay as they are.</source>
        <translation>请勾选要复制的键，其余保持不变。</translation>
    </message>
</context>
<context>
    <name>nesoi::CreateDialog</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>“%1”已存在。请选择其他名称。</translation>
    </message>
    <message>
        <source>It was not created. %1</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>未能创建。%1</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>C&amp;reate</source>
        <extracomment>Button: creates the resource on the node.</extracomment>
        <translation>创建(&amp;R)</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>放弃已输入的内容？</translation>
    </message>
    <message>
        <source>&amp;Open File…</source>
        <translation>打开文件(&amp;O)…</translation>
    </message>
    <message>
        <source>It is not known whether it was created. %1 It is safe to try again.</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>无法确定是否已创建。%1 可以放心重试。</translation>
    </message>
</context>
<context>
    <name>nesoi::CredentialStore</name>
    <message>
        <source>No keyring is available, so the token was saved as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>没有可用的密钥环，因此令牌已以明文保存在 %1 中。</translation>
    </message>
    <message>
        <source>The token was not saved: no keyring is available, and %1 can’t be written.</source>
        <translation>令牌未保存：没有可用的密钥环，且无法写入 %1。</translation>
    </message>
    <message>
        <source>The token could not be deleted from %1. Delete it there.</source>
        <translation>无法从 %1 中删除令牌。请在该文件中手动删除。</translation>
    </message>
    <message>
        <source>The keyring did not delete the token. Delete the entry “%1” there.</source>
        <translation>密钥环未删除令牌。请在其中删除条目“%1”。</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveriesPane</name>
    <message>
        <source>The test was received</source>
        <extracomment>Result of testing a web-hook.</extracomment>
        <translation>测试已收到</translation>
    </message>
    <message>
        <source>Status %1 after %2.</source>
        <extracomment>Response to a web-hook. %1 is an HTTP status, such as 200, %2 a duration, such as &quot;3 ms&quot;.</extracomment>
        <translation>状态码 %1，用时 %2。</translation>
    </message>
    <message>
        <source>The test was not received: %1</source>
        <extracomment>Result of testing a web-hook. %1: &quot;refused&quot;, &quot;timeout&quot;, …</extracomment>
        <translation>测试未收到：%1</translation>
    </message>
    <message>
        <source>It took %1.</source>
        <extracomment>Duration of a delivery. %1: such as &quot;3 ms&quot;.</extracomment>
        <translation>用时 %1。</translation>
    </message>
    <message>
        <source>Response: “%1”</source>
        <extracomment>%1: the beginning of the response to a web-hook.</extracomment>
        <translation>响应：“%1”</translation>
    </message>
    <message>
        <source>The test may not have been sent</source>
        <translation>测试可能未发送</translation>
    </message>
    <message>
        <source>Sending…</source>
        <extracomment>Button while a test is being sent to a web-hook.</extracomment>
        <translation>正在发送…</translation>
    </message>
    <message>
        <source>Send a &amp;Test</source>
        <extracomment>Sends a test notification to a web-hook, to see whether the receiver accepts it.</extracomment>
        <translation>发送测试(&amp;Y)</translation>
    </message>
    <message>
        <source>The last deliveries could not be read. %1</source>
        <translation>无法读取最近的投递。%1</translation>
    </message>
    <message>
        <source>Reading the last deliveries…</source>
        <translation>正在读取最近的投递…</translation>
    </message>
    <message>
        <source>Nothing was sent recently. Send a test to see whether the receiver responds.</source>
        <translation>最近没有发送任何内容。发送测试即可查看接收方是否响应。</translation>
    </message>
    <message>
        <source>There is no response to show.</source>
        <extracomment>The response to a web-hook has no content.</extracomment>
        <translation>没有可显示的响应。</translation>
    </message>
    <message>
        <source>Sends a notification with the event “test” now (%1)</source>
        <translation>立即发送事件为“test”的通知 (%1)</translation>
    </message>
    <message>
        <source>Last deliveries</source>
        <translation>最近的投递</translation>
    </message>
    <message>
        <source>The receiver&apos;s response</source>
        <translation>接收方的响应</translation>
    </message>
    <message>
        <source>The node&apos;s response is not a list of deliveries.</source>
        <translation>节点返回的不是投递列表。</translation>
    </message>
    <message>
        <source>The node&apos;s response does not describe a delivery.</source>
        <translation>节点返回的不是投递。</translation>
    </message>
    <message numerus="yes">
        <source>Nodes keep only the last %Ln attempt(s).</source>
        <translation>
            <numerusform>节点只保留最近 %Ln 次尝试。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryFields</name>
    <message>
        <source>Roll out step by step</source>
        <translation>分批灰度发布</translation>
    </message>
    <message>
        <source>Allow an untested change</source>
        <translation>允许未经测试的更改</translation>
    </message>
    <message>
        <source>Emergency: bypass the policy</source>
        <translation>紧急：绕过策略</translation>
    </message>
    <message>
        <source>Canary instances get the change first. If an instance fails, the cluster rolls the change back.</source>
        <translation>金丝雀实例先获得更改。如果有实例失败，集群会回滚更改。</translation>
    </message>
    <message>
        <source>Stores the change if no instance can try it. Approvals are still required.</source>
        <translation>如果没有实例可试用，则直接保存更改。仍需批准。</translation>
    </message>
    <message>
        <source>Only for administrators, and for those that the policy names.</source>
        <translation>仅限管理员和策略指定的人员。</translation>
    </message>
    <message>
        <source>Urgent rollout</source>
        <translation>加急灰度发布</translation>
    </message>
    <message>
        <source>Needs no approval, but keeps the canary and the rollback.</source>
        <translation>无需批准，但保留金丝雀和回滚。</translation>
    </message>
    <message>
        <source>Shows or hides the options of the rollout.</source>
        <translation>显示或隐藏灰度发布的选项。</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryModel</name>
    <message>
        <source>test</source>
        <extracomment>Why a web-hook was notified: a user asked for a test.</extracomment>
        <translation>测试</translation>
    </message>
    <message>
        <source>change</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Sent</source>
        <extracomment>Title of a column: when a notification was sent to a web-hook.</extracomment>
        <translation>发送时间</translation>
    </message>
    <message>
        <source>Outcome</source>
        <extracomment>Title of a column: whether a notification was received, and if not, why.</extracomment>
        <translation>结果</translation>
    </message>
    <message>
        <source>Status</source>
        <extracomment>Title of a column: the HTTP status code of the receiver&apos;s response, such as 200.</extracomment>
        <translation>状态码</translation>
    </message>
    <message>
        <source>Duration</source>
        <extracomment>Title of a column: how long a delivery took.</extracomment>
        <translation>用时</translation>
    </message>
    <message>
        <source>Cause</source>
        <extracomment>Title of a column: why a web-hook was notified: &quot;change&quot; or &quot;test&quot;.</extracomment>
        <translation>原因</translation>
    </message>
    <message>
        <source>received</source>
        <extracomment>Outcome of a delivery to a web-hook.</extracomment>
        <translation>已收到</translation>
    </message>
    <message>
        <source>refused</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver responded, but with an error status.</extracomment>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>timeout</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver did not respond in time.</extracomment>
        <translation>超时</translation>
    </message>
    <message>
        <source>unreachable</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver could not be reached.</extracomment>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <extracomment>Outcome of a delivery to a web-hook: the TLS handshake failed, or the certificate is not trusted.</extracomment>
        <translation>TLS 失败</translation>
    </message>
    <message>
        <source>forbidden</source>
        <extracomment>Outcome of a delivery to a web-hook: the settings of the nodes do not allow this address.</extracomment>
        <translation>禁止发送</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <extracomment>A number of milliseconds.</extracomment>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>%1 s</source>
        <extracomment>A number of seconds.</extracomment>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>The receiver responded with status %1.</source>
        <extracomment>%1: an HTTP status, such as 503.</extracomment>
        <translation>接收方返回了状态码 %1。</translation>
    </message>
    <message>
        <source>The receiver did not respond within %1.</source>
        <extracomment>%1: a duration, such as &quot;10.0 s&quot;.</extracomment>
        <translation>接收方未在 %1内响应。</translation>
    </message>
</context>
<context>
    <name>nesoi::Dialog</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
</context>
<context>
    <name>nesoi::DiffView</name>
    <message>
        <source>&amp;Next Change</source>
        <translation>下一处更改(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Previous Change</source>
        <translation>上一处更改(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Side by Side</source>
        <extracomment>Shows the texts before and after a change next to each other, instead of one below the other.</extracomment>
        <translation>并排显示(&amp;S)</translation>
    </message>
    <message>
        <source>Before</source>
        <extracomment>Title of the text before a change.</extracomment>
        <translation>之前</translation>
    </message>
    <message>
        <source>After</source>
        <extracomment>Title of the text after a change.</extracomment>
        <translation>之后</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Nothing has changed.</source>
        <translation>没有任何更改。</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) added</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>新增 %n 行</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) removed</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>删除 %n 行</numerusform>
        </translation>
    </message>
    <message>
        <source>No changes</source>
        <translation>没有更改</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>&quot;3 lines added, 1 line removed&quot;</extracomment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <extracomment>The selected change in a text: &quot;Change 2 of 5&quot;.</extracomment>
        <translation>第 %1 处更改，共 %2 处</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>显示密钥</translation>
    </message>
    <message>
        <source>All lines</source>
        <extracomment>Shows the unchanged lines of a text, too.</extracomment>
        <translation>所有行</translation>
    </message>
    <message numerus="yes">
        <source>%Ln unchanged line(s)</source>
        <translation>
            <numerusform>%Ln 行未更改</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentEditor</name>
    <message>
        <source>Form</source>
        <extracomment>Tab: shows a resource as a form. The other tab shows its JSON text.</extracomment>
        <translation>表单</translation>
    </message>
    <message>
        <source>Text</source>
        <extracomment>Tab: shows the JSON text of a resource. The other tab shows it as a form.</extracomment>
        <translation>文本</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Tab: shows the configuration file of an application.</extracomment>
        <translation>配置</translation>
    </message>
    <message>
        <source>Document</source>
        <extracomment>Tab: shows all of an application as JSON.</extracomment>
        <translation>文档</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>显示密钥</translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentsPage</name>
    <message>
        <source>De&amp;lete…</source>
        <translation>删除(&amp;L)…</translation>
    </message>
</context>
<context>
    <name>nesoi::EditMenu</name>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>重做(&amp;R)</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>剪切(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>粘贴(&amp;P)</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>全选(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>编辑(&amp;E)</translation>
    </message>
</context>
<context>
    <name>nesoi::EditSession</name>
    <message>
        <source>%1 was not saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 未保存</translation>
    </message>
    <message>
        <source>Show it</source>
        <extracomment>Button: shows the resource that could not be saved.</extracomment>
        <translation>显示</translation>
    </message>
    <message>
        <source>What was changed elsewhere in %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 在别处的更改</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>When you started editing</source>
        <extracomment>Title of the version that the user began to edit.</extracomment>
        <translation>开始编辑时</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Title of the version that is stored on the server.</extracomment>
        <translation>现在</translation>
    </message>
    <message>
        <source>It is not known whether %1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>无法确定 %1 是否已保存</translation>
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
        <translation>%1，已编辑</translation>
    </message>
</context>
<context>
    <name>nesoi::EditorHints</name>
    <message>
        <source>Your text is kept. When you save, you can merge the two versions.</source>
        <translation>您的文本已保留。保存时会显示两者以便合并。</translation>
    </message>
    <message>
        <source>This resource was changed elsewhere while you were editing it</source>
        <translation>您编辑期间，此资源已在别处更改</translation>
    </message>
    <message>
        <source>Changed by %1.</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>由 %1 更改。</translation>
    </message>
    <message>
        <source>Show what changed</source>
        <extracomment>Button: shows the difference between two texts.</extracomment>
        <translation>显示更改</translation>
    </message>
    <message>
        <source>Merge…</source>
        <extracomment>Button: merges two texts.</extracomment>
        <translation>合并…</translation>
    </message>
    <message>
        <source>Take theirs</source>
        <extracomment>Button: replaces the user&apos;s own text with the one of another user.</extracomment>
        <translation>采用对方的</translation>
    </message>
    <message>
        <source>This application has no schema yet</source>
        <translation>此应用还没有 Schema</translation>
    </message>
    <message>
        <source>This schema is a proposal, based on the current configuration. After you save it, nodes refuse configurations that violate it.</source>
        <translation>这是根据其当前配置生成的建议。保存后，节点会拒绝不符合它的配置。</translation>
    </message>
    <message>
        <source>This resource was deleted elsewhere</source>
        <translation>此资源已在别处删除</translation>
    </message>
    <message>
        <source>Create again…</source>
        <translation>重新创建…</translation>
    </message>
    <message>
        <source>You can read this resource, but not change it</source>
        <translation>您可以读取此资源，但不能修改</translation>
    </message>
    <message>
        <source>This connection is read-only. To change that, open File → Connections.</source>
        <translation>此连接为只读。要更改此设置，请打开 文件 → 连接。</translation>
    </message>
    <message>
        <source>Your token “%1” has no write permission on %2. Ask an administrator to grant it.</source>
        <extracomment>%1: name of a token, %2: path of a resource.</extracomment>
        <translation>您的令牌“%1”没有 %2 的写入权限。请联系管理员。</translation>
    </message>
    <message>
        <source>This resource could not be read</source>
        <translation>无法读取此资源</translation>
    </message>
    <message>
        <source>It is not known whether your changes were saved</source>
        <translation>无法确定您的更改是否已保存</translation>
    </message>
    <message>
        <source>Your changes were not saved</source>
        <translation>您的更改未保存</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>You can create it again with the text that you see here.</source>
        <translation>可以用此处显示的文本重新创建它。</translation>
    </message>
    <message>
        <source>This resource does not exist yet. Save it to create it.</source>
        <translation>此资源尚不存在。保存即可创建。</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportDocument</name>
    <message>
        <source>This is not a Nesoi export file.</source>
        <translation>这不是 Nesoi 导出的文件。</translation>
    </message>
    <message>
        <source>The file has format version %1, which this console does not support.</source>
        <translation>该文件的格式版本为 %1，此控制台无法识别。</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportJob</name>
    <message>
        <source>The connection has changed.</source>
        <translation>连接已更改。</translation>
    </message>
</context>
<context>
    <name>nesoi::FileExchange</name>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kind of file.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>导入</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>正在导出…</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>Progress</comment>
        <extracomment>Progress: how many of how many resources.</extracomment>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Nothing was exported</source>
        <translation>没有导出任何内容</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>无法写入 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) were exported</source>
        <translation>
            <numerusform>已导出 %Ln 个资源</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>无法读取 %1</translation>
    </message>
    <message>
        <source>The file is too large to be a Nesoi export.</source>
        <translation>文件太大，不可能是 Nesoi 的导出文件。</translation>
    </message>
    <message>
        <source>Import %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>导入 %1</translation>
    </message>
    <message>
        <source>%1 omits resources that were deleted during the export, or that your token does not have permission to read: %2</source>
        <extracomment>%1: name of a file. %2: a list of paths.</extracomment>
        <translation>%1 缺少在此期间被删除或您的令牌无权读取的内容：%2</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>正在读取 %1…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) imported from %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>
            <numerusform>已从 %1 导入 %Ln 个资源</numerusform>
        </translation>
    </message>
    <message>
        <source>This is a context file. Choose “Import a Context File” in the File menu.</source>
        <translation>这是上下文文件。请在文件菜单中选择“导入上下文文件”。</translation>
    </message>
    <message>
        <source>This is a folder. Store it with “nesoi put /app/NAME/config FOLDER”. You can then edit its files here.</source>
        <translation>这是一个文件夹。请使用“nesoi put /app/NAME/config FOLDER”保存它，之后即可在此编辑其中的文件。</translation>
    </message>
</context>
<context>
    <name>nesoi::FindBar</name>
    <message>
        <source>Find</source>
        <translation>查找</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>要查找的文本</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>区分大小写(&amp;C)</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <extracomment>Tooltip of a button that goes to the previous match of a search.</extracomment>
        <translation>上一处 (Shift+F3)</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>上一处</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <extracomment>Tooltip of a button that goes to the next match of a search.</extracomment>
        <translation>下一处 (F3)</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>下一处</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>关闭 (Esc)</translation>
    </message>
    <message>
        <source>Close the search</source>
        <translation>关闭查找</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>未找到</translation>
    </message>
    <message>
        <source>More than %1</source>
        <extracomment>%1 is a large number of matches of a search. There are more.</extracomment>
        <translation>超过 %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <extracomment>Which match of a search is selected: &quot;3 of 12&quot;.</extracomment>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>替换为</translation>
    </message>
    <message>
        <source>Replace</source>
        <extracomment>Button: replaces the selected match of a search.</extracomment>
        <translation>替换</translation>
    </message>
    <message>
        <source>Replace All</source>
        <translation>全部替换</translation>
    </message>
    <message numerus="yes">
        <source>%Ln replaced</source>
        <extracomment>How many matches of a search were replaced.</extracomment>
        <translation>
            <numerusform>已替换 %Ln 处</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::FirstSteps</name>
    <message>
        <source>Store a configuration</source>
        <translation>保存配置</translation>
    </message>
    <message>
        <source>Drop a configuration file on this window, or choose one.</source>
        <translation>将配置文件拖放到此窗口，或选择一个文件。</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>选择文件…</translation>
    </message>
    <message>
        <source>Register a service</source>
        <translation>注册服务</translation>
    </message>
    <message>
        <source>Add its first host here, or let your program register itself.</source>
        <translation>在此添加它的第一个主机，或让您的程序自行注册。</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>新建服务…</translation>
    </message>
    <message>
        <source>Import existing data</source>
        <translation>导入现有数据</translation>
    </message>
    <message>
        <source>Bring in an export of another Nesoi cluster.</source>
        <translation>导入另一个 Nesoi 集群的导出文件。</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>导入…</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>已复制命令。</translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation>复制命令</translation>
    </message>
</context>
<context>
    <name>nesoi::FolderEditor</name>
    <message>
        <source>Files</source>
        <translation>文件列表</translation>
    </message>
    <message>
        <source>Add File…</source>
        <translation>添加文件…</translation>
    </message>
    <message>
        <source>Rename File…</source>
        <translation>重命名文件…</translation>
    </message>
    <message>
        <source>Remove File</source>
        <translation>移除文件</translation>
    </message>
    <message>
        <source>%1 •</source>
        <translation>%1 •</translation>
    </message>
    <message>
        <source>%1, edited</source>
        <translation>%1，已编辑</translation>
    </message>
    <message>
        <source>New File</source>
        <translation>新建文件</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>重命名 %1</translation>
    </message>
    <message>
        <source>The path in the folder, such as sites/shop.conf</source>
        <translation>文件夹中的路径，例如 sites/shop.conf</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>确定</translation>
    </message>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <translation>“%1”已存在。请选择其他名称。</translation>
    </message>
</context>
<context>
    <name>nesoi::HandOverDialog</name>
    <message>
        <source>Hand over the vote of %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>移交 %1 的投票权？</translation>
    </message>
    <message>
        <source>New voter</source>
        <translation>新的投票节点</translation>
    </message>
    <message>
        <source>The other voters keep their votes. Checking that they are running takes a few seconds.</source>
        <translation>其他投票节点保留投票权。检查它们是否在运行需要几秒钟。</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote</source>
        <translation>移交投票权(&amp;H)</translation>
    </message>
    <message>
        <source>All running nodes have a vote already. Add a node first.</source>
        <translation>所有运行中的节点都已有投票权。请先添加节点。</translation>
    </message>
    <message>
        <source>The voters have changed meanwhile. Close this dialog, and check them.</source>
        <translation>投票节点在此期间已更改。请关闭此对话框并检查。</translation>
    </message>
    <message>
        <source>Nothing was changed, because %1 is silent. Check that it is running.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>%1 没有响应，因此未做任何更改。请检查它是否在运行。</translation>
    </message>
    <message>
        <source>The handover has begun. It is complete once no outgoing voter is listed.</source>
        <translation>移交已开始。列表中不再有即将卸任的投票节点时即告完成。</translation>
    </message>
</context>
<context>
    <name>nesoi::HitModel</name>
    <message>
        <source>Names, tokens and the values that come from a file are not replaced here.</source>
        <translation>名称、令牌和来自文件的值不会在此替换。</translation>
    </message>
</context>
<context>
    <name>nesoi::HookForm</name>
    <message>
        <source>Address of the receiver</source>
        <translation>接收方地址</translation>
    </message>
    <message>
        <source>Nesoi sends a request to this URL after each change.</source>
        <translation>每次更改后，Nesoi 都会向此网址发送请求。</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>密钥</translation>
    </message>
    <message>
        <source>The receiver uses the secret to verify that a notification comes from Nesoi. Copy a new secret before you save: it will not be shown again.</source>
        <translation>接收方用它来确认通知来自 Nesoi。请在保存之前复制新密钥：它不会再次显示。</translation>
    </message>
    <message>
        <source>Also notify on heartbeats</source>
        <extracomment>Check box of a web-hook. Heartbeats are repeated registrations of a host that change nothing.</extracomment>
        <translation>也通知心跳</translation>
    </message>
    <message>
        <source>Hosts that send heartbeats cause a notification every few seconds.</source>
        <translation>发送心跳的主机每隔几秒就会触发一次通知。</translation>
    </message>
    <message>
        <source>A program</source>
        <extracomment>The receiver of a web-hook is a program, and not a chat service such as Slack.</extracomment>
        <translation>程序</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>接收方</translation>
    </message>
    <message>
        <source>A chat service gets human-readable messages. Its address is a secret, so only the beginning is shown after you save.</source>
        <translation>聊天工具会收到供人阅读的消息。其地址属于密钥，因此之后只显示开头部分。</translation>
    </message>
    <message>
        <source>End each message with a link to the web page</source>
        <extracomment>Check box of a web-hook for a chat.</extracomment>
        <translation>在每条消息末尾附上网页链接</translation>
    </message>
    <message>
        <source>The nodes need the option --public-url for this.</source>
        <translation>为此，节点需要选项 --public-url。</translation>
    </message>
</context>
<context>
    <name>nesoi::HookList</name>
    <message>
        <source>Web-hooks</source>
        <translation>网络钩子</translation>
    </message>
    <message>
        <source>Filter by watched resource, name or endpoint</source>
        <translation>按监视对象、名称或端点筛选</translation>
    </message>
    <message>
        <source>New Web-hook…</source>
        <translation>新建网络钩子…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s)</source>
        <translation>
            <numerusform>%Ln 个网络钩子</numerusform>
        </translation>
    </message>
    <message>
        <source>No web-hooks yet</source>
        <translation>还没有网络钩子</translation>
    </message>
    <message>
        <source>A web-hook watches an application or a service. Whenever that changes, Nesoi sends a request to a URL that you choose.</source>
        <translation>网络钩子监视一个应用或服务：每当其更改时，Nesoi 会向您选择的 URL 发送请求。</translation>
    </message>
    <message>
        <source>The filter searches watched resources, names and endpoints. A web-hook must contain all the words.</source>
        <translation>搜索监视对象、名称和端点；每个网络钩子须包含所有词语。</translation>
    </message>
    <message>
        <source>Reading web-hooks…</source>
        <translation>正在读取网络钩子…</translation>
    </message>
    <message>
        <source>Web-hooks appear as soon as a node can be reached.</source>
        <translation>一有节点响应，网络钩子就会显示出来。</translation>
    </message>
    <message>
        <source>No web-hook watches %1</source>
        <translation>没有网络钩子监视 %1</translation>
    </message>
    <message>
        <source>Create one, and Nesoi sends a request to a URL of your choice after every change.</source>
        <translation>创建一个，每次更改时 Nesoi 就会向您选择的 URL 发送请求。</translation>
    </message>
    <message>
        <source>All</source>
        <extracomment>Filter: all web-hooks.</extracomment>
        <translation>全部</translation>
    </message>
    <message>
        <source>Show the web-hooks of all applications and services</source>
        <translation>显示所有应用和服务的网络钩子</translation>
    </message>
    <message>
        <source>Only for %1</source>
        <extracomment>Filter: only web-hooks that watch %1 (&quot;/app/shop&quot;).</extracomment>
        <translation>仅 %1</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>Filter: web-hooks whose last deliveries have failed. %1: their number.</extracomment>
        <translation>失败</translation>
    </message>
    <message>
        <source>Failing (%1)</source>
        <translation>失败 (%1)</translation>
    </message>
    <message>
        <source>No web-hook is failing</source>
        <translation>没有失败的网络钩子</translation>
    </message>
    <message>
        <source>All receivers accept their notifications.</source>
        <translation>所有接收方都接收了通知。</translation>
    </message>
    <message>
        <source>No web-hook is known to be failing</source>
        <translation>没有已知失败的网络钩子</translation>
    </message>
</context>
<context>
    <name>nesoi::HookModel</name>
    <message>
        <source>idle</source>
        <extracomment>State of a web-hook: no notification was sent to it yet.</extracomment>
        <translation>空闲</translation>
    </message>
    <message>
        <source>healthy</source>
        <extracomment>State of a web-hook: the last notification was received.</extracomment>
        <translation>正常</translation>
    </message>
    <message>
        <source>retrying</source>
        <extracomment>State of a web-hook: the last delivery failed and will be repeated.</extracomment>
        <translation>正在重试</translation>
    </message>
    <message>
        <source>failing</source>
        <extracomment>State of a web-hook: deliveries failed for too long, and have stopped.</extracomment>
        <translation>失败</translation>
    </message>
    <message>
        <source>Last response: %1.</source>
        <extracomment>Result of the last delivery to a web-hook: %1 is an HTTP status code, such as 503, or a word such as &quot;timeout&quot;.</extracomment>
        <translation>上次响应：%1。</translation>
    </message>
    <message>
        <source>Next attempt: %1.</source>
        <extracomment>When a delivery to a web-hook will be repeated: %1 is a date and time.</extracomment>
        <translation>下次尝试：%1。</translation>
    </message>
    <message>
        <source>Watches</source>
        <extracomment>Title of a column: the resource that a web-hook watches, &quot;/app/shop&quot;.</extracomment>
        <translation>监视对象</translation>
    </message>
    <message>
        <source>Web-hook</source>
        <extracomment>Title of a column: the name of a web-hook.</extracomment>
        <translation>网络钩子</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <extracomment>Title of a column: the URL to which a web-hook&apos;s notifications are sent.</extracomment>
        <translation>端点</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: the delivery state of a web-hook, such as &quot;healthy&quot; or &quot;retrying&quot;.</extracomment>
        <translation>状态</translation>
    </message>
    <message>
        <source>Failures</source>
        <extracomment>Title of a column: how many deliveries in a row have failed.</extracomment>
        <translation>失败次数</translation>
    </message>
    <message>
        <source>Last delivery</source>
        <extracomment>Title of a column: when the last notification was sent to a web-hook.</extracomment>
        <translation>上次投递</translation>
    </message>
    <message>
        <source>last failed</source>
        <extracomment>State of a web-hook: the last attempt, a test, failed, and no other notification is pending.</extracomment>
        <translation>上次失败</translation>
    </message>
</context>
<context>
    <name>nesoi::HooksPage</name>
    <message>
        <source>Web-hooks</source>
        <translation>网络钩子</translation>
    </message>
    <message>
        <source>&amp;New Web-hook…</source>
        <translation>新建网络钩子(&amp;N)…</translation>
    </message>
    <message>
        <source>Show &amp;Watched Resource</source>
        <translation>显示其监视对象(&amp;W)</translation>
    </message>
    <message>
        <source>No web-hook selected</source>
        <translation>未选择网络钩子</translation>
    </message>
    <message>
        <source>Choose one in the list to edit it and to see its recent deliveries.</source>
        <translation>在列表中选择一个即可查看和编辑，并查看最近向它发送的内容。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) selected</source>
        <translation>
            <numerusform>已选择 %Ln 个网络钩子</numerusform>
        </translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Tab: the notifications that were sent to a web-hook.</extracomment>
        <translation>投递</translation>
    </message>
</context>
<context>
    <name>nesoi::HostForm</name>
    <message>
        <source>Name of the address</source>
        <translation>地址名称</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Add Address</source>
        <translation>添加地址</translation>
    </message>
    <message>
        <source>Remove this address</source>
        <translation>移除此地址</translation>
    </message>
    <message>
        <source>Addresses</source>
        <extracomment>Heading of a list: where other programs reach a host.</extracomment>
        <translation>地址</translation>
    </message>
    <message>
        <source>Other programs find the host here. Each address has a name.</source>
        <translation>其他程序在这里找到主机。每个地址都有一个名称。</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>秒</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>分钟</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>小时</translation>
    </message>
    <message>
        <source>days</source>
        <translation>天</translation>
    </message>
    <message>
        <source>Expire after no heartbeat for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>无心跳多久后过期</translation>
    </message>
    <message>
        <source>The host must register again within this time. Otherwise, it counts as expired.</source>
        <translation>主机必须在此时间内重新注册，否则视为已过期。</translation>
    </message>
    <message>
        <source>Delete after being expired for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>过期多久后删除</translation>
    </message>
    <message>
        <source>Without this, an expired host stays in the list.</source>
        <translation>若不设置，过期的主机会留在列表中。</translation>
    </message>
    <message>
        <source>Is the master of the service</source>
        <extracomment>Check box: one host of a service can be its master.</extracomment>
        <translation>是该服务的主节点</translation>
    </message>
    <message>
        <source>Clients that need exactly one host of the service use this one.</source>
        <translation>只需要该服务的一个主机的客户端会使用此主机。</translation>
    </message>
    <message>
        <source>second</source>
        <extracomment>Units of time after the number 1.</extracomment>
        <translation>秒</translation>
    </message>
    <message>
        <source>minute</source>
        <translation>分钟</translation>
    </message>
    <message>
        <source>hour</source>
        <translation>小时</translation>
    </message>
    <message>
        <source>day</source>
        <translation>天</translation>
    </message>
</context>
<context>
    <name>nesoi::HostList</name>
    <message>
        <source>Hosts of %1</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 的主机</translation>
    </message>
    <message>
        <source>New Host…</source>
        <translation>新建主机…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln 个主机</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has no hosts any more</source>
        <translation>%1 已没有主机</translation>
    </message>
    <message>
        <source>%1 has no hosts</source>
        <translation>%1 没有主机</translation>
    </message>
    <message>
        <source>Reading hosts…</source>
        <translation>正在读取主机…</translation>
    </message>
    <message>
        <source>Hosts appear as soon as a node can be reached.</source>
        <translation>一有节点响应，主机就会显示出来。</translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>已过期的主机</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired host(s)</source>
        <translation>
            <numerusform>%Ln 个已过期的主机</numerusform>
        </translation>
    </message>
    <message>
        <source>No host has expired</source>
        <translation>没有已过期的主机</translation>
    </message>
    <message>
        <source>No host has missed its heartbeats.</source>
        <translation>所有主机都在按时发送心跳。</translation>
    </message>
    <message>
        <source>Filter by name, label or endpoint</source>
        <translation>按名称、标签或端点筛选</translation>
    </message>
    <message>
        <source>The filter searches names, labels and endpoints. A host must contain all the words.</source>
        <translation>搜索名称、标签和端点；每个主机须包含所有词语。</translation>
    </message>
    <message>
        <source>Filter by service, name, label or endpoint</source>
        <translation>按服务、名称、标签或端点筛选</translation>
    </message>
    <message>
        <source>The filter searches services, names, labels and endpoints. A host must contain all the words.</source>
        <translation>搜索服务、名称、标签和端点；每个主机须包含所有词语。</translation>
    </message>
    <message>
        <source>A host appears as soon as a healthy instance registers, or you create one.</source>
        <translation>正常的实例注册后，或您创建主机后，主机就会出现。</translation>
    </message>
</context>
<context>
    <name>nesoi::HostModel</name>
    <message>
        <source>alive</source>
        <extracomment>State of a host: its last heartbeat is within its lifetime (TTL), or it has no lifetime.</extracomment>
        <translation>存活</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>master</source>
        <extracomment>Of a host: it is the master of its service.</extracomment>
        <translation>主节点</translation>
    </message>
    <message>
        <source>outdated</source>
        <extracomment>Of a host: it says that it is the master, but another host has said so more recently.</extracomment>
        <translation>已被取代</translation>
    </message>
    <message>
        <source>This host claims to be the master, but another host made that claim later. Clients use the other host.</source>
        <translation>它自称主节点，但另一台主机在其后也如此声明：客户端信任后者。</translation>
    </message>
    <message>
        <source>Host</source>
        <extracomment>Title of a column: the name of a host of a service.</extracomment>
        <translation>主机</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a host is alive or expired.</extracomment>
        <translation>状态</translation>
    </message>
    <message>
        <source>Endpoints</source>
        <extracomment>Title of a column: the URLs of a host.</extracomment>
        <translation>端点</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: whether the host is the master.</extracomment>
        <translation>主节点</translation>
    </message>
    <message>
        <source>TTL</source>
        <extracomment>Title of a column: how long a host stays alive without a heartbeat (time to live).</extracomment>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when the host was last changed or sent its last heartbeat.</extracomment>
        <translation>更新时间</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Title of a column: which versions of which applications a host uses, such as &quot;shop: 3f9c2ab&quot;.</extracomment>
        <translation>配置</translation>
    </message>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the service to which a host belongs.</extracomment>
        <translation>服务</translation>
    </message>
    <message>
        <source>It uses the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>它使用 %1 在 %2 的版本。</translation>
    </message>
    <message>
        <source>It has refused the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>它拒绝了 %1 在 %2 的版本。</translation>
    </message>
    <message>
        <source>Labels</source>
        <extracomment>Title of a column: the labels of a host, such as &quot;canary&quot;.</extracomment>
        <translation>标签</translation>
    </message>
    <message>
        <source>Its --verify command did not accept the change.</source>
        <translation>其 --verify 命令未接受此更改。</translation>
    </message>
    <message>
        <source>Its --verify command refused the change with exit code %1.</source>
        <translation>其 --verify 命令拒绝了此更改，退出码为 %1。</translation>
    </message>
    <message>
        <source>Its program cannot be started with the change.</source>
        <translation>应用此更改后，其程序无法启动。</translation>
    </message>
    <message>
        <source>Its program exited with code %1 after the change.</source>
        <translation>更改后其程序已退出，退出码为 %1。</translation>
    </message>
    <message>
        <source>Its health check has failed since the change.</source>
        <extracomment>The health check of an instance.</extracomment>
        <translation>更改后其健康检查失败。</translation>
    </message>
    <message>
        <source>It cannot write the new file.</source>
        <translation>它无法写入新文件。</translation>
    </message>
    <message>
        <source>Its template cannot be rendered with the change.</source>
        <translation>它的模板无法使用此更改进行渲染。</translation>
    </message>
    <message>
        <source>Its --reload or --restart command failed with the change.</source>
        <translation>其 --reload 或 --restart 命令在此更改后执行失败。</translation>
    </message>
    <message>
        <source>It expired after the change.</source>
        <translation>更改后它已过期。</translation>
    </message>
    <message>
        <source>It has restarted repeatedly since the change.</source>
        <translation>更改后它反复重启。</translation>
    </message>
    <message>
        <source>It exited and did not register again in time.</source>
        <translation>它已退出，且未及时重新注册。</translation>
    </message>
    <message>
        <source>It did not become healthy in time after the change.</source>
        <translation>应用此更改后，它未及时进入正常状态。</translation>
    </message>
    <message>
        <source>out of service</source>
        <extracomment>State of a host: a user has hidden it from clients, for example to repair it.</extracomment>
        <translation>已停用</translation>
    </message>
    <message>
        <source>It cannot get a secret, or cannot write it into the file.</source>
        <translation>它无法获取密钥，或无法将其写入文件。</translation>
    </message>
    <message>
        <source>A metric exceeded its limit: %1</source>
        <extracomment>%1: English text with the name of a metric, its value and its limit.</extracomment>
        <translation>指标超过了上限：%1</translation>
    </message>
    <message>
        <source>A metric had no value: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>指标没有值：%1</translation>
    </message>
    <message>
        <source>The change can no longer be stored: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>此更改已无法存储：%1</translation>
    </message>
    <message>
        <source>Its patches cannot be applied together.</source>
        <translation>它的补丁无法一起应用。</translation>
    </message>
    <message>
        <source>held by the floor</source>
        <extracomment>State of a host: it has expired, but clients still get it, because its service has too few live hosts.</extracomment>
        <translation>因下限而保留</translation>
    </message>
    <message>
        <source>A site was lost: %1</source>
        <extracomment>A site is a data centre, for example. %1: English text that names it.</extracomment>
        <translation>有站点失联：%1</translation>
    </message>
    <message>
        <source>%1 (refused %2)</source>
        <extracomment>About a host. %1: such as &quot;shop: 3f9c2ab&quot;; %2: the name of a later version.</extracomment>
        <translation>%1（已拒绝 %2）</translation>
    </message>
</context>
<context>
    <name>nesoi::HttpClient</name>
    <message>
        <source>Nothing is listening at %1.</source>
        <translation>%1 处没有服务。</translation>
    </message>
    <message>
        <source>Cannot resolve the host name in %1.</source>
        <translation>无法解析 %1 中的主机名。</translation>
    </message>
    <message>
        <source>%1 cannot be reached.</source>
        <translation>无法连接到 %1。</translation>
    </message>
    <message>
        <source>%1 did not respond in time.</source>
        <translation>%1 没有及时响应。</translation>
    </message>
    <message>
        <source>The connection to %1 was lost before it responded.</source>
        <translation>%1 尚未响应，连接就断开了。</translation>
    </message>
    <message>
        <source>The response from %1 is too large.</source>
        <translation>%1 的响应太大。</translation>
    </message>
    <message>
        <source>%1 has no certificate that this computer trusts.</source>
        <translation>%1 没有此计算机信任的证书。</translation>
    </message>
    <message>
        <source>The response from %1 (status %2) is not from a Nesoi node. Check the address, and any proxy in front of the node.</source>
        <extracomment>%1 is an address. %2 is an HTTP status code, such as 302.</extracomment>
        <translation>来自 %1 的响应（状态 %2）并非出自 Nesoi 节点。请检查地址以及节点前面的代理。</translation>
    </message>
</context>
<context>
    <name>nesoi::ImportPlan</name>
    <message>
        <source>Skipped, because they are not applications, schemas, hosts or web-hooks: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>以下内容不是应用、Schema、主机或网络钩子，已略过：%1</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>文件不完整：其字段“gaps”列出了缺少的内容。</translation>
    </message>
    <message>
        <source>“config” does not match the file, so programs will not get the file. In an export, edit the file&apos;s “text” and remove “config”.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>“config”与文件不一致，因此程序不会收到该文件。在导出文件中，请编辑其“text”并删除“config”。</translation>
    </message>
</context>
<context>
    <name>nesoi::InstanceModel</name>
    <message>
        <source>Instance</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the version of a configuration that an instance runs.</extracomment>
        <translation>版本</translation>
    </message>
    <message>
        <source>Patches</source>
        <extracomment>Title of a column: the entries of the field “for” that apply to an instance.</extracomment>
        <translation>补丁</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Site</source>
        <extracomment>Title of a column: a data centre, for example.</extracomment>
        <translation>站点</translation>
    </message>
    <message>
        <source>Since %1</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why an instance has its state or its version.</extracomment>
        <translation>原因</translation>
    </message>
    <message>
        <source>waiting</source>
        <extracomment>State of an instance: it has no configuration yet.</extracomment>
        <translation>等待中</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>正在启动</translation>
    </message>
    <message>
        <source>serving</source>
        <extracomment>State of an instance: it is healthy, and gets requests.</extracomment>
        <translation>服务中</translation>
    </message>
    <message>
        <source>unhealthy</source>
        <translation>异常</translation>
    </message>
    <message>
        <source>restarting</source>
        <translation>正在重启</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>已崩溃</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>silent</source>
        <extracomment>State of an instance: its heartbeats have stopped.</extracomment>
        <translation>无响应</translation>
    </message>
    <message>
        <source>token refused</source>
        <translation>令牌被拒绝</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>stored (%1)</source>
        <extracomment>These are about the version of a configuration that an instance runs. %1: its name, such as 3f9c2ab.</extracomment>
        <translation>已保存（%1）</translation>
    </message>
    <message>
        <source>unconfirmed (%1)</source>
        <translation>未确认（%1）</translation>
    </message>
    <message>
        <source>trying (%1)</source>
        <translation>试用中（%1）</translation>
    </message>
    <message>
        <source>old (%1)</source>
        <translation>旧版（%1）</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>The version of an instance that has no configuration.</extracomment>
        <translation>无</translation>
    </message>
    <message>
        <source>Its file is current, but its program was not restarted or signalled.</source>
        <translation>其文件是最新的，但其程序未重启，也未收到信号。</translation>
    </message>
    <message>
        <source>Its token may not read the application.</source>
        <translation>其令牌无权读取该应用。</translation>
    </message>
    <message>
        <source>It is still reading the application.</source>
        <extracomment>These say why an instance has no configuration.</extracomment>
        <translation>它仍在读取该应用。</translation>
    </message>
    <message>
        <source>The application does not exist.</source>
        <translation>该应用不存在。</translation>
    </message>
    <message>
        <source>It cannot get a secret.</source>
        <translation>它无法获取某个密钥。</translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesLine</name>
    <message numerus="yes">
        <source>%1, %Ln refused</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1，%Ln 个已拒绝</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln in a rollout</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1，%Ln 个在灰度发布中</numerusform>
        </translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>没有启用中的实例</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>健康状况和运行的版本未知</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%Ln 个实例中 %L1 个正常</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1（据目前所知）</translation>
    </message>
    <message>
        <source>Stored version on %L1 of %L2</source>
        <extracomment>%1 and %2: numbers of instances.</extracomment>
        <translation>%L2 个中 %L1 个使用已保存的版本</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln unconfirmed</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1，%Ln 个未确认</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesTab</name>
    <message>
        <source>Instances</source>
        <extracomment>Title of a tab: the running copies of an application&apos;s program.</extracomment>
        <translation>实例</translation>
    </message>
    <message>
        <source>Restore Working Version…</source>
        <translation>恢复正常版本…</translation>
    </message>
    <message>
        <source>Taking turns: %L1 done, %L2 trying, %L3 waiting</source>
        <extracomment>Instances get a change one after the other. %1, %2 and %3: their numbers.</extracomment>
        <translation>轮流进行：%L1 个已完成，%L2 个试用中，%L3 个等待中</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>此节点版本过旧，无法列出实例。请将其升级到 0.5.0 或更高版本。</translation>
    </message>
    <message>
        <source>No instance is registered. Start one with: %1</source>
        <extracomment>%1: a command.</extracomment>
        <translation>没有已注册的实例。请用以下命令启动：%1</translation>
    </message>
    <message>
        <source>Hurry…</source>
        <extracomment>Button: gives a change to all instances at once, instead of one after the other.</extracomment>
        <translation>加急…</translation>
    </message>
    <message>
        <source>See the Overview for more.</source>
        <extracomment>After the worst problem of an application. “Overview” is a page.</extracomment>
        <translation>更多信息请参见“概览”。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln site(s) without a live instance: %1.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>
            <numerusform>%Ln 个站点没有存活的实例：%1。</numerusform>
        </translation>
    </message>
    <message>
        <source>Hide Difference</source>
        <extracomment>Button: shows or hides how two versions of a configuration differ.</extracomment>
        <translation>隐藏差异</translation>
    </message>
    <message>
        <source>Show Difference</source>
        <translation>显示差异</translation>
    </message>
    <message>
        <source>This version has failed on its canaries. If it is bad, the whole service will fail.</source>
        <translation>此版本已在金丝雀实例上失败。如果它确有问题，整个服务都会发生故障。</translation>
    </message>
</context>
<context>
    <name>nesoi::JsonEditor</name>
    <message>
        <source>F&amp;ormat</source>
        <extracomment>Formats the JSON text with line breaks and indentation.</extracomment>
        <translation>格式化(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>重做(&amp;R)</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>剪切(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>P&amp;aste</source>
        <translation>粘贴(&amp;A)</translation>
    </message>
    <message>
        <source>F&amp;ind…</source>
        <translation>查找(&amp;I)…</translation>
    </message>
    <message>
        <source>Find &amp;Next</source>
        <translation>查找下一个(&amp;N)</translation>
    </message>
    <message>
        <source>Find &amp;Previous</source>
        <translation>查找上一个(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Go to Line…</source>
        <translation>转到行(&amp;G)…</translation>
    </message>
    <message>
        <source>Go to &amp;Error</source>
        <extracomment>Goes to the error in the JSON text.</extracomment>
        <translation>转到错误(&amp;E)</translation>
    </message>
    <message>
        <source>Zoom In</source>
        <extracomment>Increases the font size.</extracomment>
        <translation>放大</translation>
    </message>
    <message>
        <source>Zoom Out</source>
        <translation>缩小</translation>
    </message>
    <message>
        <source>Normal Size</source>
        <extracomment>Resets the font size.</extracomment>
        <translation>正常大小</translation>
    </message>
    <message>
        <source>Errors in the text</source>
        <translation>文本中的问题</translation>
    </message>
    <message>
        <source>Cursor position</source>
        <translation>光标位置</translation>
    </message>
    <message>
        <source>JSON text</source>
        <translation>JSON 文本</translation>
    </message>
    <message>
        <source>%1:%2 %3</source>
        <extracomment>The position of an error (line and column) and its description: &quot;3:14 This bracket is never closed.&quot;</extracomment>
        <translation>%1:%2 %3</translation>
    </message>
    <message>
        <source>Go to Line</source>
        <translation>转到行</translation>
    </message>
    <message>
        <source>Line, from 1 to %1:</source>
        <translation>行号，1 到 %1：</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <extracomment>The position of the text cursor.</extracomment>
        <translation>第 %1 行，第 %2 列</translation>
    </message>
    <message>
        <source>Rep&amp;lace…</source>
        <translation>替换(&amp;L)…</translation>
    </message>
    <message>
        <source>&amp;Wrap Lines</source>
        <translation>自动换行(&amp;W)</translation>
    </message>
    <message numerus="yes">
        <source>%1 (%Ln more error(s))</source>
        <extracomment>%1: the description of one error.</extracomment>
        <translation>
            <numerusform>%1（另有 %Ln 个错误）</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (Warnings: %2)</source>
        <extracomment>%1: the description of one warning. %2: the number of all.</extracomment>
        <translation>%1（警告：%2 个）</translation>
    </message>
</context>
<context>
    <name>nesoi::LanguageMenu</name>
    <message>
        <source>&amp;Language</source>
        <translation>语言(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the language of the desktop.</extracomment>
        <translation>跟随系统(&amp;F)</translation>
    </message>
</context>
<context>
    <name>nesoi::ListPage</name>
    <message>
        <source>This cluster is open to everyone</source>
        <translation>此集群对所有人开放</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything, without a token. To protect the cluster, start its nodes with a cluster key. Create the key with nesoid --new-cluster-key FILE.</source>
        <translation>任何能连接到节点的人无需令牌即可读取和修改全部内容。要保护集群，请使用集群密钥启动节点：nesoid --new-cluster-key FILE 可生成密钥。</translation>
    </message>
    <message>
        <source>The list cannot be shown</source>
        <translation>无法显示列表</translation>
    </message>
    <message>
        <source>This page needs release 0.3.0. Upgrade the nodes.</source>
        <translation>此页面需要 0.3.0 版。请升级节点。</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>无权访问</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>正在读取资源…</translation>
    </message>
</context>
<context>
    <name>nesoi::MainWindow</name>
    <message>
        <source>Nesoi Console</source>
        <extracomment>Name of the program, in the title of the window. Do not translate &quot;Nesoi&quot;.</extracomment>
        <translation>Nesoi 控制台</translation>
    </message>
    <message>
        <source>%1 can&apos;t be reached</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>无法连接到 %1</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>正在连接 %1…</translation>
    </message>
    <message>
        <source>About Nesoi</source>
        <translation>关于 Nesoi</translation>
    </message>
    <message>
        <source>Release %1, with Qt %2</source>
        <extracomment>%1 is this program&apos;s version, %2 that of the Qt library.</extracomment>
        <translation>版本 %1，Qt %2</translation>
    </message>
    <message>
        <source>Shows and edits what a Nesoi cluster holds: applications and their configuration, services and their hosts, web-hooks. Nesoi is Greek for islands.</source>
        <translation>查看和编辑 Nesoi 集群中的内容：应用及其配置、服务及其主机、网络钩子。Nesoi 在希腊语中意为“群岛”。</translation>
    </message>
    <message>
        <source>Free software under the Apache License 2.0.</source>
        <translation>以 Apache 许可证 2.0 发布的自由软件。</translation>
    </message>
    <message>
        <source>&amp;Sign In…</source>
        <translation>登录(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Use HTTPS</source>
        <translation>使用 HTTPS(&amp;U)</translation>
    </message>
    <message>
        <source>%1 needs a token</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 需要令牌</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberDetail</name>
    <message>
        <source>Release %1</source>
        <extracomment>Software version of a cluster member.</extracomment>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>priority %1</source>
        <extracomment>Priority of a cluster member in the election of the leader. %1 is a number.</extracomment>
        <translation>优先级 %1</translation>
    </message>
    <message numerus="yes">
        <source>started %n time(s)</source>
        <extracomment>How often a cluster member has been started.</extracomment>
        <translation>
            <numerusform>已启动 %n 次</numerusform>
        </translation>
    </message>
    <message>
        <source>id %1</source>
        <extracomment>Id of a cluster member. %1 is 16 hexadecimal digits.</extracomment>
        <translation>标识 %1</translation>
    </message>
    <message>
        <source>No node selected</source>
        <extracomment>Shown instead of the description of a cluster member.</extracomment>
        <translation>未选择节点</translation>
    </message>
    <message>
        <source>Choose one on the map or in the table.</source>
        <translation>请在地图或表格中选择一个。</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberModel</name>
    <message>
        <source>%1 ms</source>
        <extracomment>A number of milliseconds.</extracomment>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>How far the node&apos;s clock is ahead of the clock of the node that the console is connected to.</source>
        <translation>它的时钟比控制台所连节点的时钟快多少。</translation>
    </message>
    <message>
        <source>Address</source>
        <extracomment>Title of a column: the address of a member of the cluster.</extracomment>
        <translation>地址</translation>
    </message>
    <message>
        <source>Role</source>
        <extracomment>Title of a column: whether a member is the leader or a voter, and whether the console is connected to it.</extracomment>
        <translation>角色</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a member is alive.</extracomment>
        <translation>状态</translation>
    </message>
    <message>
        <source>Clock</source>
        <extracomment>Title of a column: how far a member&apos;s clock is ahead.</extracomment>
        <translation>时钟</translation>
    </message>
    <message>
        <source>Release</source>
        <extracomment>Title of a column: the version of a member&apos;s software.</extracomment>
        <translation>版本</translation>
    </message>
    <message>
        <source>Lag</source>
        <extracomment>Title of a column: whether a member has all changes.</extracomment>
        <translation>滞后</translation>
    </message>
    <message>
        <source>A node lags if it has not compared its data with another node for a minute.</source>
        <translation>节点一分钟内未与其他节点比较数据即为滞后。</translation>
    </message>
    <message>
        <source>Memory</source>
        <extracomment>Title of a column: how much memory a member uses.</extracomment>
        <translation>内存</translation>
    </message>
    <message>
        <source>unknown</source>
        <extracomment>Of the memory or the number of resources of a member.</extracomment>
        <translation>未知</translation>
    </message>
    <message>
        <source>Resources</source>
        <extracomment>Title of a column: how many resources a member stores.</extracomment>
        <translation>资源</translation>
    </message>
    <message>
        <source>Applications, schemas, web-hooks, hosts, and the marks of hosts that are out of service.</source>
        <translation>应用、Schema、网络钩子、主机，以及已停用主机的标记。</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberTexts</name>
    <message>
        <source>alive</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>存活</translation>
    </message>
    <message>
        <source>suspect</source>
        <extracomment>State of a member of the cluster: it has sent nothing for longer than usual</extracomment>
        <translation>可疑</translation>
    </message>
    <message>
        <source>dead</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>失效</translation>
    </message>
    <message>
        <source>left</source>
        <extracomment>State of a member of the cluster: it has shut down and left the cluster</extracomment>
        <translation>已离开</translation>
    </message>
    <message>
        <source>leader</source>
        <extracomment>Mark of the leader of the cluster</extracomment>
        <translation>领导者</translation>
    </message>
    <message>
        <source>connected here</source>
        <extracomment>Mark of the member to which this program is connected</extracomment>
        <translation>已连接到此</translation>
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
            <numerusform>%Ln 分钟</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln hour(s)</source>
        <translation>
            <numerusform>%Ln 小时</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <translation>
            <numerusform>%Ln 天</numerusform>
        </translation>
    </message>
    <message>
        <source>lags by %1 s</source>
        <extracomment>Of a member of the cluster: it may lack changes since then; %1 is a number of seconds. Must be as short as possible.</extracomment>
        <translation>落后 %1 秒</translation>
    </message>
    <message>
        <source>lag unknown</source>
        <extracomment>Of a member of the cluster: it is not known whether it has all changes. Must be as short as possible.</extracomment>
        <translation>落后情况未知</translation>
    </message>
    <message>
        <source>up to date</source>
        <extracomment>Of a member of the cluster: it has all changes. Must be as short as possible.</extracomment>
        <translation>已同步</translation>
    </message>
    <message>
        <source>voter</source>
        <extracomment>Mark of a node that counts towards the majority</extracomment>
        <translation>投票节点</translation>
    </message>
    <message>
        <source>outgoing voter</source>
        <extracomment>Mark of a node that counts towards the majority until the change of the voters is complete</extracomment>
        <translation>即将卸任的投票节点</translation>
    </message>
    <message>
        <source>The last change of the voters is not complete. Keep the former voters running.</source>
        <translation>投票节点的上次变更尚未完成。请保持原投票节点继续运行。</translation>
    </message>
    <message>
        <source>No voters are declared, so all nodes that have not left count towards the majority.</source>
        <translation>未声明投票节点，因此所有未离开的节点都计入多数。</translation>
    </message>
    <message>
        <source>Live voters: %L1 of %L2. A majority needs %L3.</source>
        <extracomment>%1 to %3 are numbers of nodes.</extracomment>
        <translation>存活的投票节点：%L2 个中的 %L1 个。达到多数需要 %L3 个。</translation>
    </message>
    <message>
        <source>in a minority</source>
        <extracomment>State of a member of the cluster: it reaches no majority of the members</extracomment>
        <translation>处于少数</translation>
    </message>
    <message>
        <source>running, but cut off</source>
        <extracomment>State of a member of the cluster: it responds to the console, but reaches no majority of the members</extracomment>
        <translation>运行中，但已失联</translation>
    </message>
    <message>
        <source>running, but out of reach</source>
        <extracomment>State of a member of the cluster: it responds to the console, but not to the connected node</extracomment>
        <translation>运行中，但无法访问</translation>
    </message>
</context>
<context>
    <name>nesoi::MembersPage</name>
    <message>
        <source>Copied %1.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>已复制 %1。</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Cluster “%1”, as %2 sees it</source>
        <translation>集群“%1”，由 %2 所见</translation>
    </message>
    <message>
        <source>Connect to this &amp;Node</source>
        <extracomment>Connects the console to the selected node of the cluster.</extracomment>
        <translation>连接到此节点(&amp;N)</translation>
    </message>
    <message>
        <source>Copy A&amp;ddress</source>
        <translation>复制地址(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Remove from Cluster…</source>
        <translation>从集群中移除(&amp;R)…</translation>
    </message>
    <message>
        <source>Co&amp;mpare With This Node</source>
        <extracomment>Compares the data of the selected node with that of the node to which the console is connected.</extracomment>
        <translation>与此节点比较(&amp;M)</translation>
    </message>
    <message>
        <source>Only an administrator with a writable connection can hand over the vote.</source>
        <translation>只有使用可写连接的管理员才能移交投票权。</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote…</source>
        <translation>移交投票权(&amp;H)…</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeDialog</name>
    <message>
        <source>Merge</source>
        <translation>合并</translation>
    </message>
    <message>
        <source>%1 was changed elsewhere</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 已在别处更改</translation>
    </message>
    <message>
        <source>The file of %1 was changed elsewhere</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>%1 的文件已在别处更改</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>显示密钥</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>放弃已输入的内容？</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeView</name>
    <message>
        <source>Take &amp;Mine</source>
        <extracomment>Resolves a conflict between the changes of two users.</extracomment>
        <translation>采用我的(&amp;M)</translation>
    </message>
    <message>
        <source>Take &amp;Theirs</source>
        <translation>采用对方的(&amp;T)</translation>
    </message>
    <message>
        <source>Take &amp;Both</source>
        <translation>两者都采用(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Next Conflict</source>
        <translation>下一个冲突(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Previous Conflict</source>
        <translation>上一个冲突(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Mine: what I wrote</source>
        <extracomment>Title of the text that the user has written.</extracomment>
        <translation>我的：我写的内容</translation>
    </message>
    <message>
        <source>Base: what both started from</source>
        <extracomment>Title of the text that two users have changed.</extracomment>
        <translation>基准：双方共同的起点</translation>
    </message>
    <message>
        <source>Theirs: what is stored now</source>
        <extracomment>Title of the text that another user has written meanwhile.</extracomment>
        <translation>对方的：现在保存的内容</translation>
    </message>
    <message>
        <source>Result</source>
        <extracomment>Title of the text that combines the changes of two users.</extracomment>
        <translation>结果</translation>
    </message>
    <message>
        <source>Conflict %1: take mine, theirs or both, or write the result here.</source>
        <translation>冲突 %1：采用我的、对方的或两者，或在此写下应保留的内容。</translation>
    </message>
    <message numerus="yes">
        <source>%n conflict(s) left</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>剩余 %n 个冲突</numerusform>
        </translation>
    </message>
    <message>
        <source>No conflict is left</source>
        <translation>没有剩余冲突</translation>
    </message>
    <message numerus="yes">
        <source>%n other change(s) merged automatically</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>另有 %n 处更改已自动合并</numerusform>
        </translation>
    </message>
    <message>
        <source>Conflict %1 of %2</source>
        <extracomment>The selected conflict: &quot;Conflict 2 of 5&quot;.</extracomment>
        <translation>第 %1 个冲突，共 %2 个</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <extracomment>Button: ends the merging. The user then reviews the result.</extracomment>
        <translation>继续(&amp;O)</translation>
    </message>
</context>
<context>
    <name>nesoi::NameField</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>“%1”已存在。请选择其他名称。</translation>
    </message>
    <message>
        <source>A name can have at most 128 characters.</source>
        <translation>名称最多 128 个字符。</translation>
    </message>
    <message>
        <source>“%1” is a reserved name. Choose another one.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>“%1”是保留名称。请选择其他名称。</translation>
    </message>
    <message>
        <source>A name can contain only the letters A to Z and a to z, digits, “.”, “_” and “-”, and must not be “.” or “..”.</source>
        <translation>名称由字母 A 到 Z 和 a 到 z、数字、“.”、“_”和“-”组成，且不能是“.”或“..”。</translation>
    </message>
</context>
<context>
    <name>nesoi::OfflineNotice</name>
    <message>
        <source>Retry now</source>
        <extracomment>Button: tries to connect now, without waiting for the next attempt.</extracomment>
        <translation>立即重试</translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n second(s) old. Reconnecting…</source>
        <translation>
            <numerusform>最后已知的状态，%n 秒前。正在重新连接…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n minute(s) old. Reconnecting…</source>
        <translation>
            <numerusform>最后已知的状态，%n 分钟前。正在重新连接…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n hour(s) old. Reconnecting…</source>
        <translation>
            <numerusform>最后已知的状态，%n 小时前。正在重新连接…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n day(s) old. Reconnecting…</source>
        <translation>
            <numerusform>最后已知的状态，%n 天前。正在重新连接…</numerusform>
        </translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>登录…</translation>
    </message>
    <message>
        <source>This is the last known state. Sign in to continue. Your unsent changes are kept.</source>
        <translation>这是最后已知的状态。请登录以继续。未发送的更改会保留。</translation>
    </message>
</context>
<context>
    <name>nesoi::OpenIdLogin</name>
    <message>
        <source>The provider must use HTTPS, but “%1” does not.</source>
        <translation>提供方必须使用 HTTPS，但“%1”未使用。</translation>
    </message>
    <message>
        <source>Cannot read a PEM certificate from %1.</source>
        <translation>无法从 %1 读取 PEM 证书。</translation>
    </message>
    <message>
        <source>The provider has refused the request: %1</source>
        <translation>提供方拒绝了请求：%1</translation>
    </message>
    <message>
        <source>The response (HTTP status %1) is not that of an OpenID provider. Check the issuer.</source>
        <translation>该响应（HTTP 状态 %1）不是 OpenID 提供方的响应。请检查颁发者。</translation>
    </message>
    <message>
        <source>The provider calls itself “%1”. If you trust it, enter that as the issuer.</source>
        <translation>提供方自称“%1”。如果您信任它，请将其填为颁发者。</translation>
    </message>
    <message>
        <source>The provider does not offer the device flow. Ask its administrator to enable it.</source>
        <translation>提供方不支持设备授权流程。请让其管理员启用。</translation>
    </message>
    <message>
        <source>The provider has sent no code, or no page with HTTPS on which to enter it.</source>
        <translation>提供方未发送代码，或未提供用于输入代码的 HTTPS 页面。</translation>
    </message>
    <message>
        <source>The code has expired. Sign in again.</source>
        <translation>代码已过期。请重新登录。</translation>
    </message>
    <message>
        <source>The provider has sent no ID token. The scopes must include “openid”.</source>
        <translation>提供方未发送 ID 令牌。作用域必须包含“openid”。</translation>
    </message>
    <message>
        <source>The provider does not renew ID tokens.</source>
        <translation>提供方不续订 ID 令牌。</translation>
    </message>
</context>
<context>
    <name>nesoi::OverviewPage</name>
    <message>
        <source>Overview</source>
        <extracomment>Title of the page that summarizes the state of the cluster.</extracomment>
        <translation>概览</translation>
    </message>
    <message>
        <source>Cluster “%1”, through %2</source>
        <extracomment>%1 is the name of a cluster, %2 the address of the node to which the console is connected.</extracomment>
        <translation>集群“%1”，经由 %2</translation>
    </message>
    <message>
        <source>Recent changes</source>
        <translation>最近的更改</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln 个应用</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln 个服务</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln 个主机</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs a valid token. Sign in.</source>
        <translation>集群需要有效的令牌。请登录。</translation>
    </message>
    <message>
        <source>Cannot reach any node. The console keeps trying.</source>
        <translation>无法连接到任何节点。控制台会继续尝试。</translation>
    </message>
    <message>
        <source>Problems and rollouts</source>
        <translation>问题与灰度发布</translation>
    </message>
    <message>
        <source>Your token cannot see whether other tokens expire.</source>
        <translation>您的令牌无法查看其他令牌是否即将过期。</translation>
    </message>
    <message>
        <source>Upgrade all nodes to release 0.4.0 or later.</source>
        <translation>请将所有节点升级到 0.4.0 或更高版本。</translation>
    </message>
    <message>
        <source>The warning could not be acknowledged</source>
        <translation>无法确认该警告</translation>
    </message>
    <message>
        <source>It is not known whether the warning was acknowledged</source>
        <translation>无法确定该警告是否已确认</translation>
    </message>
    <message>
        <source>no site</source>
        <translation>无站点</translation>
    </message>
    <message>
        <source>others</source>
        <extracomment>Stands for the remaining sites of an application.</extracomment>
        <translation>其他</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%Ln 个实例中 %L1 个正常</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Running applications</source>
        <translation>运行中的应用</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>健康状况和运行的版本未知</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>此节点版本过旧，无法列出实例。请将其升级到 0.5.0 或更高版本。</translation>
    </message>
    <message>
        <source>No application has instances. They appear here when you start them with “nesoi run --srv”.</source>
        <translation>没有应用拥有实例。用“nesoi run --srv”启动实例后，它们会显示在这里。</translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>没有启用中的实例</translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1（据目前所知）</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchBar</name>
    <message>
        <source>All instances</source>
        <translation>所有实例</translation>
    </message>
    <message>
        <source>Show for</source>
        <extracomment>Before a list with &quot;All instances&quot;, labels and instances. It chooses whose configuration file is shown.</extracomment>
        <translation>显示对象</translation>
    </message>
    <message>
        <source>A patch keeps only your values, not your comments, order or layout.</source>
        <translation>补丁只保留您的值，不保留注释、顺序和布局。</translation>
    </message>
    <message>
        <source>This instance gets this file. To edit it, choose a label or all instances.</source>
        <translation>此实例会获得此文件。要编辑它，请选择一个标签或所有实例。</translation>
    </message>
    <message>
        <source>Values that you change here become the patch for “%1”.</source>
        <extracomment>%1: a label of instances, or the name of a host.</extracomment>
        <translation>您在此更改的值将成为“%1”的补丁。</translation>
    </message>
    <message>
        <source>Patches override the marked lines.</source>
        <translation>补丁会覆盖标记的行。</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchEdit</name>
    <message>
        <source>The file has a syntax error.</source>
        <translation>文件有语法错误。</translation>
    </message>
    <message>
        <source>A patch needs a file with keys at its top level.</source>
        <translation>补丁要求文件的顶层含有键。</translation>
    </message>
    <message>
        <source>A patch cannot hold this change of “%1”. It cannot set null, and changes only the first document of a file. Make the change for all instances.</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. Do not translate &quot;null&quot;.</extracomment>
        <translation>补丁无法容纳对“%1”的此项更改。补丁不能设置 null，且只更改文件的第一个文档。请针对所有实例进行此更改。</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanDialog</name>
    <message>
        <source>Undo…</source>
        <translation>撤销…</translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation>重做…</translation>
    </message>
    <message numerus="yes">
        <source>Redo %Ln change(s)</source>
        <translation>
            <numerusform>重做 %Ln 处更改</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) redone</source>
        <translation>
            <numerusform>已重做 %Ln 处更改</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) came back and were kept</source>
        <translation>
            <numerusform>%Ln 个主机已恢复，因此保留</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed</source>
        <translation>
            <numerusform>已更改 %Ln 个资源</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln other(s) could not be changed.</source>
        <translation>
            <numerusform>另有 %Ln 个无法更改。</numerusform>
        </translation>
    </message>
    <message>
        <source>Resources</source>
        <translation>资源</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Titles of two texts: the stored one, and the one after a change is sent.</extracomment>
        <translation>现在</translation>
    </message>
    <message>
        <source>After sending</source>
        <translation>发送之后</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>原因，记入历史记录（可选）</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>正在读取资源…</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>正在发送…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed. The others are in the list.</source>
        <translation>
            <numerusform>已更改 %Ln 个资源。其余的在列表中。</numerusform>
        </translation>
    </message>
    <message>
        <source>The operation failed.</source>
        <translation>操作未成功。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) will be changed on %1.</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>将在 %1 上更改 %Ln 个资源。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln cannot be changed: the list says why.</source>
        <translation>
            <numerusform>%Ln 个无法更改：原因见列表。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln need(s) no change.</source>
        <translation>
            <numerusform>%Ln 个无需更改。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>In %Ln resource(s), changes are left out. Secrets and “for” are sent only if you choose them.</source>
        <translation>
            <numerusform>%Ln 个资源中有更改被略过。密钥和“for”只有在您选择后才会发送。</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Send</source>
        <extracomment>Button: sends the displayed changes to the node.</extracomment>
        <translation>发送(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Review Again</source>
        <extracomment>Button: reads the resources again that could not be changed, and shows the differences.</extracomment>
        <translation>重新检查(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <extracomment>Button: stops sending changes. Resources that were not changed yet stay as they are.</extracomment>
        <translation>停止(&amp;T)</translation>
    </message>
    <message>
        <source>The node has accepted the change with warnings</source>
        <translation>节点已接受更改，但有警告</translation>
    </message>
    <message>
        <source>%1 will not be changed on %2.</source>
        <extracomment>Here and in the next texts, %1 is the path of a resource, and %2 the name of a cluster.</extracomment>
        <translation>不会更改 %2 上的 %1。</translation>
    </message>
    <message>
        <source>%1 will be put back in service on %2.</source>
        <translation>%2 上的 %1 将恢复启用。</translation>
    </message>
    <message>
        <source>%1 will be taken out of service on %2.</source>
        <translation>%2 上的 %1 将停用。</translation>
    </message>
    <message>
        <source>%1 will be deleted on %2.</source>
        <translation>将删除 %2 上的 %1。</translation>
    </message>
    <message>
        <source>%1 will be created on %2.</source>
        <translation>将在 %2 上创建 %1。</translation>
    </message>
    <message>
        <source>%1 will be changed on %2.</source>
        <translation>将更改 %2 上的 %1。</translation>
    </message>
    <message>
        <source>The operation on %1 failed.</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>对 %1 的操作失败。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be deleted.</source>
        <translation>
            <numerusform>其中 %Ln 个将被删除。</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>删除(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Send and Delete</source>
        <translation>发送并删除(&amp;S)</translation>
    </message>
    <message>
        <source>%1 will be changed by a rollout on %2.</source>
        <translation>将在 %2 上通过灰度发布更改 %1。</translation>
    </message>
    <message>
        <source>The change takes effect at once, without a rollout or approvals. The history marks it as an emergency.</source>
        <translation>更改将立即生效，不经灰度发布或批准。历史记录会将其标记为紧急更改。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be rolled out.</source>
        <translation>
            <numerusform>其中 %Ln 个将灰度发布。</numerusform>
        </translation>
    </message>
    <message>
        <source>Reason (required)</source>
        <translation>原因（必填）</translation>
    </message>
    <message>
        <source>Start Rollout</source>
        <translation>开始灰度发布</translation>
    </message>
    <message>
        <source>A change of %1 will be proposed on %2.</source>
        <translation>将在 %2 上提议更改 %1。</translation>
    </message>
    <message>
        <source>Propose</source>
        <extracomment>Button: asks other people to approve a change.</extracomment>
        <translation>提交提案</translation>
    </message>
    <message>
        <source>The rollout skips the approvals, the metric and the minimum bake time. The history marks it as an emergency.</source>
        <translation>此次灰度发布跳过批准、指标和最短观察时间。历史记录会将其标记为紧急。</translation>
    </message>
    <message>
        <source>Propose a change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>提议更改 %1</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanEffects</name>
    <message numerus="yes">
        <source>…and %Ln more</source>
        <extracomment>Ends a list that does not show all entries.</extracomment>
        <translation>
            <numerusform>…以及另外 %Ln 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Your token does not have permission to read all hosts, so this review may miss instances.</source>
        <translation>您的令牌无权读取全部主机，因此此处可能遗漏部分实例。</translation>
    </message>
    <message>
        <source>The hosts are still being read, so this review may miss instances.</source>
        <translation>仍在读取主机，因此此处可能遗漏部分实例。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) affected: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln 个运行中的实例受影响：%1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) use an application that will no longer exist: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln 个运行中的实例正在使用将不复存在的应用：%1</numerusform>
        </translation>
    </message>
    <message>
        <source>No registered instance is affected. Only instances that run with --srv are registered.</source>
        <translation>已注册的实例均不受影响。只有使用 --srv 运行的实例才会注册。</translation>
    </message>
    <message>
        <source>everything</source>
        <extracomment>In parentheses after the name of a patch: it replaces the whole configuration.</extracomment>
        <translation>全部</translation>
    </message>
    <message>
        <source>Patches for %1: %2</source>
        <extracomment>%1: names of hosts. %2: names of patches in the member “for”, each with the keys that it sets.</extracomment>
        <translation>用于 %1 的补丁：%2</translation>
    </message>
    <message>
        <source>“for” has no effect, because it is not an object.</source>
        <translation>“for”不是对象，因此不起作用。</translation>
    </message>
    <message>
        <source>The patch “%1” replaces the whole configuration. Only an object can change single keys of an object.</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>补丁“%1”会替换整个配置。只有对象才能更改对象中的单个键。</translation>
    </message>
    <message>
        <source>The patch “%1” adds a key “config”. Write its keys without “config” around them.</source>
        <extracomment>Do not translate “config”.</extracomment>
        <translation>补丁“%1”会添加键“config”。请直接写出各个键，不要用“config”包裹。</translation>
    </message>
    <message>
        <source>No running instance has the name or the label “%1”.</source>
        <translation>没有名称或标签为“%1”的运行中实例。</translation>
    </message>
    <message>
        <source>The current secret of the web-hook will be lost. Undo cannot restore it.</source>
        <translation>网络钩子当前的密钥将丢失，撤销也无法找回。</translation>
    </message>
    <message>
        <source>“nesoi run” writes this host, so its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>此主机由“nesoi run”写入，因此其下一次心跳会还原此更改。</translation>
    </message>
    <message>
        <source>If “nesoi run” or another program writes this host, its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>如果此主机由“nesoi run”或其他程序写入，其下一次心跳会还原此更改。</translation>
    </message>
    <message>
        <source>This ends the rollout that is running or waiting for this application.</source>
        <translation>这会结束此应用正在进行或等待中的灰度发布。</translation>
    </message>
    <message>
        <source>No instance in service gets a different configuration.</source>
        <translation>服务中的实例的配置均不会改变。</translation>
    </message>
    <message>
        <source>The configuration changes only for: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>仅以下实例的配置会改变：%1</translation>
    </message>
    <message>
        <source>Affected, but not in service: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>受影响但未在服务中：%1</translation>
    </message>
    <message>
        <source>This replaces the proposal that is waiting. Its approvals no longer count.</source>
        <translation>这将替换等待中的提案，其批准将失效。</translation>
    </message>
    <message>
        <source>Unhealthy instances get this change once it is stored. They cannot try it in a rollout.</source>
        <translation>异常实例会在更改保存后收到它，无法在灰度发布中试用。</translation>
    </message>
    <message>
        <source>This change builds on a version that instances have refused. Unless it fixes the cause, it will fail too. The tab “Instances” leads back to the version that works.</source>
        <translation>此更改基于已被实例拒绝的版本。除非它修复了原因，否则同样会失败。可通过“实例”选项卡回到正常工作的版本。</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanModel</name>
    <message>
        <source>left out</source>
        <extracomment>What a plan does to a resource: nothing, because the user has not chosen it.</extracomment>
        <translation>略过</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes</source>
        <extracomment>How many of the changes of a resource the user has chosen.</extracomment>
        <translation>%L2 处更改中的 %L1 处</translation>
    </message>
    <message>
        <source>delete</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>删除</translation>
    </message>
    <message>
        <source>create</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>创建</translation>
    </message>
    <message>
        <source>change</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>put back</source>
        <extracomment>What a plan does to a host: it is in service afterwards, or out of service.</extracomment>
        <translation>恢复启用</translation>
    </message>
    <message>
        <source>take out</source>
        <translation>停用</translation>
    </message>
    <message>
        <source>roll out</source>
        <extracomment>What a plan does to an application.</extracomment>
        <translation>灰度发布</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRollout</name>
    <message>
        <source>The policy “%1” allows this only in an emergency.</source>
        <translation>策略“%1”仅在紧急情况下允许此操作。</translation>
    </message>
    <message>
        <source>A rollout changes only the configuration. Leave out the changes to %1, or send them without a rollout.</source>
        <extracomment>%1: names of fields of a JSON document.</extracomment>
        <translation>灰度发布只更改配置。请排除对 %1 的更改，或不经灰度发布直接发送。</translation>
    </message>
    <message>
        <source>No running instance can try the change. Start one, or allow an untested change.</source>
        <translation>没有可试用此更改的运行中实例。请启动一个实例，或允许未经测试的更改。</translation>
    </message>
    <message>
        <source>The policy “%1” requires a rollout.</source>
        <translation>策略“%1”要求灰度发布。</translation>
    </message>
    <message numerus="yes">
        <source>The policy “%1” requires a rollout, which starts after %Ln approval(s).</source>
        <translation>
            <numerusform>策略“%1”要求灰度发布，获得 %Ln 次批准后开始。</numerusform>
        </translation>
    </message>
    <message>
        <source>A rollout distributes a file, so the configuration will be stored as a JSON file.</source>
        <translation>灰度发布分发的是文件，因此配置将存储为 JSON 文件。</translation>
    </message>
    <message>
        <source>Rollout started: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>灰度发布已开始：%1</translation>
    </message>
    <message>
        <source>Rollout proposed, but not started yet: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>已提议灰度发布，但尚未开始：%1</translation>
    </message>
    <message>
        <source>Your token may not bypass the policy “%1”. Ask an administrator.</source>
        <translation>您的令牌无权绕过策略“%1”。请联系管理员。</translation>
    </message>
    <message>
        <source>Another rollout of this application is running. Wait for its end, or abort it.</source>
        <translation>此应用的另一次灰度发布正在进行。请等待其结束或将其中止。</translation>
    </message>
    <message>
        <source>The proposal of another user is waiting. It must be approved or rejected first.</source>
        <translation>其他用户的提案正在等待，必须先批准或驳回。</translation>
    </message>
    <message>
        <source>The policy “%1” forbids untested changes. Start an instance that can try the change.</source>
        <translation>策略“%1”禁止未经测试的更改。请启动一个可以试用该更改的实例。</translation>
    </message>
    <message>
        <source>A restart budget applies, so the instances will take turns. To give them the change at once, tick “Emergency”.</source>
        <translation>由于有重启预算，实例将轮流切换。要让它们立即获得更改，请勾选“紧急”。</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRun</name>
    <message>
        <source>This connection is read-only.</source>
        <translation>此连接为只读。</translation>
    </message>
    <message>
        <source>Your token has no write permission on this resource.</source>
        <translation>您的令牌没有此资源的写入权限。</translation>
    </message>
    <message>
        <source>Another user has just changed this resource.</source>
        <translation>有人刚刚修改了此资源。</translation>
    </message>
    <message>
        <source>It is not known whether this resource was changed. Review it again.</source>
        <translation>无法确定此资源是否已更改：请重新检查。</translation>
    </message>
    <message>
        <source>The web-hook loses its secret, because nodes never show it. Enter it again afterwards.</source>
        <translation>节点从不显示密钥，因此网络钩子会丢失其密钥。请之后重新输入。</translation>
    </message>
    <message>
        <source>Its earlier content is no longer known.</source>
        <translation>它以前的内容已不再保留。</translation>
    </message>
    <message>
        <source>Line %L1: %2</source>
        <extracomment>%1: the number of a line. %2: a warning about it.</extracomment>
        <translation>第 %L1 行：%2</translation>
    </message>
    <message>
        <source>The response with the secret was lost. Rotate the token to get a new one.</source>
        <translation>包含密钥的响应已丢失。请轮换令牌以获取新密钥。</translation>
    </message>
    <message>
        <source>The resource has changed since your first attempt, and may already contain your change. Check the difference, so that you do not make the change twice.</source>
        <translation>自您首次尝试以来，该资源已发生变化，可能已包含您的更改。请检查差异，以免重复更改。</translation>
    </message>
</context>
<context>
    <name>nesoi::Planners</name>
    <message>
        <source>The token gets a new secret, which is shown only once.</source>
        <translation>令牌会获得新密钥，该密钥只显示一次。</translation>
    </message>
    <message>
        <source>If the web-hook had a secret, it is restored without the secret. Enter the secret again afterwards.</source>
        <translation>如果网络钩子原有密钥，恢复后将不含密钥。请之后重新输入。</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>此后此资源又被更改过。</translation>
    </message>
    <message>
        <source>Its earlier content is not known.</source>
        <translation>不知道它以前的内容。</translation>
    </message>
    <message>
        <source>Delete the application %1?</source>
        <translation>删除应用 %1 吗？</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln application(s)?</source>
        <translation>
            <numerusform>删除 %Ln 个应用？</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the host %1 of %2?</source>
        <extracomment>%1: name of a host, %2: name of a service.</extracomment>
        <translation>删除 %2 的主机 %1 吗？</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln host(s)?</source>
        <translation>
            <numerusform>删除 %Ln 个主机？</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the token %1?</source>
        <translation>删除令牌 %1？</translation>
    </message>
    <message>
        <source>Delete the schema of %1?</source>
        <translation>删除 %1 的 Schema？</translation>
    </message>
    <message>
        <source>Remove the web-hook %1?</source>
        <translation>移除网络钩子 %1 吗？</translation>
    </message>
    <message numerus="yes">
        <source>Remove %Ln web-hook(s)?</source>
        <translation>
            <numerusform>移除 %Ln 个网络钩子？</numerusform>
        </translation>
    </message>
    <message>
        <source>The service %1 has no other hosts, so it will disappear as well.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>服务 %1 没有其他主机，因此也会一并消失。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) have no other hosts, so they will disappear as well.</source>
        <translation>
            <numerusform>%Ln 个服务没有其他主机，因此也会消失。</numerusform>
        </translation>
    </message>
    <message>
        <source>Hosts that come back before they are deleted are kept.</source>
        <translation>在删除之前恢复的主机会保留。</translation>
    </message>
    <message>
        <source>Clients no longer find it. If it is still running, it may register itself again.</source>
        <translation>客户端将不再能找到它。如果它仍在运行，可能会重新注册。</translation>
    </message>
    <message>
        <source>Clients no longer find them. Those that are still running may register themselves again.</source>
        <translation>客户端将不再能找到它们。仍在运行的主机可能会重新注册。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) stay, and are notified of the deletion.</source>
        <translation>
            <numerusform>%Ln 个网络钩子会保留，并收到删除通知。</numerusform>
        </translation>
    </message>
    <message>
        <source>Its users lose access at once. A new token with the same name gets a different secret.</source>
        <translation>使用它的人会立即失去访问权限。同名的新令牌会有不同的密钥。</translation>
    </message>
    <message>
        <source>Its receiver will no longer be notified.</source>
        <translation>接收方将不再收到任何通知。</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>它已被删除。</translation>
    </message>
    <message>
        <source>This web-hook has a secret, which nodes never show. Create the new web-hook yourself, and enter the secret there.</source>
        <translation>这个网络钩子有密钥，而节点不会显示密钥：请连同密钥一起创建新的网络钩子。</translation>
    </message>
    <message>
        <source>The resource was changed after it was copied, so both the original and the copy exist.</source>
        <translation>此资源在复制后被更改，因此现在两者都存在。</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 已存在。</translation>
    </message>
    <message numerus="yes">
        <source>Undo %Ln change(s)</source>
        <translation>
            <numerusform>撤销 %Ln 处更改</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) undone</source>
        <translation>
            <numerusform>已撤销 %Ln 处更改</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>%1 was restored</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 已恢复</translation>
    </message>
    <message>
        <source>Save %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>保存 %1</translation>
    </message>
    <message>
        <source>%1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 已保存</translation>
    </message>
    <message>
        <source>%1 was deleted</source>
        <extracomment>%1: name of a resource.</extracomment>
        <translation>已删除 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) deleted</source>
        <extracomment>Number of applications, hosts or web-hooks.</extracomment>
        <translation>
            <numerusform>已删除 %Ln 个</numerusform>
        </translation>
    </message>
    <message>
        <source>The host has come back, so it is kept.</source>
        <translation>它已恢复，将予以保留。</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>将 %1 重命名为 %2</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <extracomment>Button: changes the name of the resource.</extracomment>
        <translation>重命名(&amp;R)</translation>
    </message>
    <message>
        <source>Web-hooks, token rules and the history stay with the old name.</source>
        <translation>网络钩子、令牌规则和历史记录仍关联旧名称。</translation>
    </message>
    <message>
        <source>%1 is now called %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>%1 现已更名为 %2</translation>
    </message>
    <message numerus="yes">
        <source>Take %Ln host(s) out of service</source>
        <translation>
            <numerusform>停用 %Ln 个主机</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Put %Ln host(s) back in service</source>
        <translation>
            <numerusform>恢复启用 %Ln 个主机</numerusform>
        </translation>
    </message>
    <message>
        <source>Clients do not find a host that is out of service, even if it sends heartbeats or restarts.</source>
        <translation>即使这样的主机发送心跳或重新启动，客户端也不再能找到它。</translation>
    </message>
    <message>
        <source>&amp;Take Out of Service</source>
        <translation>停用(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Put Back in Service</source>
        <translation>恢复启用(&amp;P)</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) taken out of service</source>
        <translation>
            <numerusform>%Ln 台主机已停用</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) put back in service</source>
        <translation>
            <numerusform>%Ln 台主机已恢复启用</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the policy %1?</source>
        <translation>删除策略 %1？</translation>
    </message>
    <message>
        <source>This also undoes later changes. Clear the boxes of those that should stay.</source>
        <translation>这也会撤销之后的更改。请取消勾选要保留的更改。</translation>
    </message>
    <message>
        <source>A floor holds this host, so clients still use it.</source>
        <translation>此主机因下限而保留，客户端仍在使用它。</translation>
    </message>
    <message>
        <source>This returns to the last version that worked, and undoes all later changes.</source>
        <translation>这将回到最后一个正常工作的版本，并撤销之后的所有更改。</translation>
    </message>
    <message>
        <source>This change does not fit the stored version. Edit that version instead.</source>
        <translation>此更改不适用于已保存的版本。请改为编辑该版本。</translation>
    </message>
    <message>
        <source>A later change has also changed %1. Undo that change first.</source>
        <translation>之后的更改也更改了 %1。请先撤销那次更改。</translation>
    </message>
    <message>
        <source>Apply the change of %1 again</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>重新应用 %1 的更改</translation>
    </message>
    <message>
        <source>Another change has also changed %1. Use “Merge…” on the page “Changes”.</source>
        <translation>另一处更改也更改了 %1。请使用“更改”页面上的“合并…”。</translation>
    </message>
</context>
<context>
    <name>nesoi::PoliciesPage</name>
    <message>
        <source>Policies</source>
        <translation>策略</translation>
    </message>
    <message>
        <source>&amp;New Policy…</source>
        <translation>新建策略(&amp;N)…</translation>
    </message>
    <message>
        <source>Name</source>
        <extracomment>Titles of columns: the name of a policy, the paths that it covers, and its main rule.</extracomment>
        <translation>名称</translation>
    </message>
    <message>
        <source>There are no policies yet</source>
        <translation>还没有策略</translation>
    </message>
    <message>
        <source>If several policies cover an application or a service, only the most specific one applies.</source>
        <translation>多个策略覆盖同一应用或服务时，仅最具体的策略生效。</translation>
    </message>
    <message>
        <source>Covers</source>
        <translation>范围</translation>
    </message>
    <message>
        <source>Requires</source>
        <translation>要求</translation>
    </message>
    <message>
        <source>A policy protects applications: each change needs a rollout, and perhaps approvals. For services, it sets a floor and a restart budget.</source>
        <translation>策略用于保护应用：每次更改都需要灰度发布，还可以要求批准。对于服务，它设定下限和重启预算。</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyForm</name>
    <message>
        <source>A number of instances, or a percentage such as 25%.</source>
        <translation>实例数量或百分比，例如 25%。</translation>
    </message>
    <message>
        <source>Approvals that a change needs</source>
        <translation>更改所需的批准数</translation>
    </message>
    <message>
        <source>Who may approve</source>
        <translation>谁可以批准</translation>
    </message>
    <message>
        <source>Tokens or people, such as “oncall, sso/alice”. By default, each writer of the application may approve.</source>
        <translation>令牌或人员，例如“oncall, sso/alice”。默认情况下，对该应用有写入权限者均可批准。</translation>
    </message>
    <message>
        <source>Who may write in an emergency, besides administrators</source>
        <translation>除管理员外，谁可以紧急写入</translation>
    </message>
    <message>
        <source>Shortest bake time in seconds</source>
        <translation>最短观察时间（秒）</translation>
    </message>
    <message>
        <source>Largest first step</source>
        <translation>第一步的上限</translation>
    </message>
    <message>
        <source>Limit for unavailable instances</source>
        <translation>不可用实例的上限</translation>
    </message>
    <message>
        <source>Limit for tolerated failures</source>
        <translation>可容忍失败的上限</translation>
    </message>
    <message>
        <source>PromQL query of a metric</source>
        <translation>指标的 PromQL 查询</translation>
    </message>
    <message>
        <source>Highest good value of the metric</source>
        <translation>指标正常值的上限</translation>
    </message>
    <message>
        <source>Name of the metric</source>
        <translation>指标名称</translation>
    </message>
    <message>
        <source>Applications or services</source>
        <translation>应用或服务</translation>
    </message>
    <message>
        <source>A path such as /app/shop, or a prefix such as /app/prod-* or /srv/prod-*. The policy inherits nothing from a wider one.</source>
        <translation>路径（如 /app/shop）或前缀（如 /app/prod-* 或 /srv/prod-*）。策略不会继承范围更广的策略。</translation>
    </message>
    <message>
        <source>Floor</source>
        <translation>下限</translation>
    </message>
    <message>
        <source>A percentage such as 50%. If fewer hosts of a service are alive, discovery keeps listing those that have expired.</source>
        <translation>百分比，如 50%。存活主机低于该比例时，服务发现会继续列出已过期的主机。</translation>
    </message>
    <message>
        <source>They may also start urgent rollouts, which need no approval.</source>
        <translation>他们也可以启动无需批准的加急灰度发布。</translation>
    </message>
    <message>
        <source>Revert a version that most instances refuse</source>
        <translation>还原被多数实例拒绝的版本</translation>
    </message>
    <message>
        <source>Forbid changes that no instance can try</source>
        <translation>禁止没有实例可试用的更改</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>波次</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>按更改顺序排列的站点标签，如“eu,us”或“pilot,shop-*”。</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>每波之后的站点数</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>递增的数量或百分比，如“1,10%,100%”。默认每个站点为一波。</translation>
    </message>
    <message>
        <source>Apply the Production Preset</source>
        <translation>应用生产环境预设</translation>
    </message>
    <message>
        <source>Raises weaker rules. Use it once for your applications, and in a second policy for their services.</source>
        <translation>加强较弱的规则。请对应用使用一次，再在另一个策略中对其服务使用。</translation>
    </message>
    <message>
        <source>Restart budget</source>
        <translation>重启预算</translation>
    </message>
    <message>
        <source>How many instances of a service may restart or reload for a new version at once: a number, or a percentage such as 25%. The others wait for their turn.</source>
        <translation>一个服务中可同时为新版本重启或重新加载的实例数：一个数字，或 25% 这样的百分比。其余实例排队等待。</translation>
    </message>
    <message>
        <source>Services that count for rollouts and reverts</source>
        <translation>计入灰度发布和还原的服务</translation>
    </message>
    <message>
        <source>Paths or prefixes, such as “/srv/shop, /srv/prod-*”. Other services get a change at its promotion.</source>
        <translation>路径或前缀，例如“/srv/shop, /srv/prod-*”。其他服务在全量发布时获得更改。</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyLock</name>
    <message>
        <source>Protected</source>
        <extracomment>Beside the name of an application that a policy covers.</extracomment>
        <translation>受保护</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyTexts</name>
    <message>
        <source>Each change needs a rollout.</source>
        <translation>每次更改都需要灰度发布。</translation>
    </message>
    <message numerus="yes">
        <source>Each change needs %Ln approval(s).</source>
        <translation>
            <numerusform>每次更改都需要 %Ln 个批准。</numerusform>
        </translation>
    </message>
    <message>
        <source>Only %1 may approve.</source>
        <extracomment>%1: names of tokens or people.</extracomment>
        <translation>只有 %1 可以批准。</translation>
    </message>
    <message>
        <source>The bake time is at least %L1 s.</source>
        <translation>观察时间至少为 %L1 秒。</translation>
    </message>
    <message>
        <source>The first step is limited to %1.</source>
        <extracomment>Here and in the next two texts, %1 is a number of instances or a percentage.</extracomment>
        <translation>第一批次最多为 %1。</translation>
    </message>
    <message>
        <source>Unavailable instances are limited to %1.</source>
        <translation>不可用实例最多为 %1。</translation>
    </message>
    <message>
        <source>Tolerated failures are limited to %1.</source>
        <translation>容许的失败最多为 %1。</translation>
    </message>
    <message>
        <source>Rollouts have the waves %1.</source>
        <extracomment>%1: labels of sites, such as &quot;eu,us&quot;.</extracomment>
        <translation>灰度发布的波次为 %1。</translation>
    </message>
    <message>
        <source>The metric “%1” must not exceed %2.</source>
        <translation>指标“%1”不得超过 %2。</translation>
    </message>
    <message>
        <source>Untested changes are forbidden.</source>
        <translation>禁止未经测试的更改。</translation>
    </message>
    <message>
        <source>A version that most instances refuse is reverted.</source>
        <translation>被多数实例拒绝的版本会被还原。</translation>
    </message>
    <message>
        <source>The floor is %1 percent.</source>
        <extracomment>The floor is the share of a service&apos;s hosts that discovery keeps listing, even if they have expired.</extracomment>
        <translation>下限为百分之 %1。</translation>
    </message>
    <message>
        <source>Only administrators may bypass the policy.</source>
        <translation>只有管理员可以绕过该策略。</translation>
    </message>
    <message>
        <source>Only administrators and %1 may bypass the policy.</source>
        <translation>只有管理员和 %1 可以绕过该策略。</translation>
    </message>
    <message>
        <source>The policy “%1” protects this application.</source>
        <translation>策略“%1”保护此应用。</translation>
    </message>
    <message>
        <source>%1% floor</source>
        <extracomment>Here and in the next two texts: what a policy requires, in very few words.</extracomment>
        <translation>下限 %1%</translation>
    </message>
    <message numerus="yes">
        <source>%Ln approval(s)</source>
        <translation>
            <numerusform>%Ln 个批准</numerusform>
        </translation>
    </message>
    <message>
        <source>Rollouts</source>
        <translation>须灰度发布</translation>
    </message>
    <message>
        <source>The other policies have not been read, so it is not known whether protection is lost.</source>
        <translation>尚未读取其他策略，因此不知道是否会失去保护。</translation>
    </message>
    <message>
        <source>%1 loses these rules of the policy “%2”: %3</source>
        <extracomment>%1: a path such as /app/prod-*. %3: sentences such as &quot;Each change needs 2 approvals.&quot;</extracomment>
        <translation>%1 将失去策略“%2”的以下规则：%3</translation>
    </message>
    <message>
        <source>%1 may no longer change %2 in an emergency.</source>
        <extracomment>%1: names of tokens or people. %2: a path such as /app/prod-*.</extracomment>
        <translation>%1 将不能再紧急更改 %2。</translation>
    </message>
    <message>
        <source>The restart budget is %1.</source>
        <extracomment>%1: a number of instances or a percentage.</extracomment>
        <translation>重启预算为 %1。</translation>
    </message>
    <message>
        <source>Budget %1</source>
        <extracomment>What a policy requires, in very few words. The restart budget is a number of instances or a percentage.</extracomment>
        <translation>预算 %1</translation>
    </message>
    <message>
        <source>%1% floor, budget %2</source>
        <translation>下限 %1%，预算 %2</translation>
    </message>
    <message>
        <source>Only the instances in %1 count for rollouts and reverts.</source>
        <extracomment>%1: paths of services, such as /srv/prod-*.</extracomment>
        <translation>只有 %1 中的实例计入灰度发布和还原。</translation>
    </message>
</context>
<context>
    <name>nesoi::ProposalReview</name>
    <message>
        <source>Steps: %1 of the instances. Bake time: %2.</source>
        <extracomment>%1: such as &quot;1 → 25% → 100%&quot;; %2: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>批次：实例的 %1。观察时间：%2。</translation>
    </message>
    <message>
        <source>An instance has %1 to become healthy.</source>
        <extracomment>%1: a duration, such as &quot;60 s&quot;.</extracomment>
        <translation>实例须在 %1 内恢复正常。</translation>
    </message>
    <message>
        <source>The sites take these steps in waves: %1.</source>
        <extracomment>%1: names of sites, such as &quot;eu → us&quot;.</extracomment>
        <translation>各站点按波次执行这些批次：%1。</translation>
    </message>
    <message>
        <source>The waves reach %1 of the sites.</source>
        <extracomment>%1: such as &quot;1 → 10% → 100%&quot;.</extracomment>
        <translation>各波次覆盖站点的 %1。</translation>
    </message>
    <message>
        <source>This metric must not exceed %L1: %2</source>
        <extracomment>%1: a number; %2: a query for Prometheus.</extracomment>
        <translation>此指标不得超过 %L1：%2</translation>
    </message>
    <message>
        <source>Instances that have refused this version try it again.</source>
        <translation>拒绝过此版本的实例将重试。</translation>
    </message>
    <message>
        <source>The first step changes all instances with the label %1, instead of one canary.</source>
        <translation>第一批次将更改所有带标签 %1 的实例，而不是一个金丝雀。</translation>
    </message>
    <message>
        <source>All instances get the change in one step, without a canary.</source>
        <translation>所有实例在一个批次中收到更改，没有金丝雀。</translation>
    </message>
    <message>
        <source>The first step changes %1 of the instances, instead of one canary.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>第一批次更改的实例数为 %1，而不是一个金丝雀。</translation>
    </message>
    <message>
        <source>There is no bake time, so a failure that takes a moment is not rolled back.</source>
        <translation>没有观察时间，稍后出现的故障不会触发回滚。</translation>
    </message>
    <message>
        <source>Each step is watched for only %1.</source>
        <extracomment>%1: a duration, such as &quot;5 s&quot;.</extracomment>
        <translation>每个批次仅观察 %1。</translation>
    </message>
    <message>
        <source>In each service, %1 of the instances may be unavailable at the same time.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>每个服务中可同时不可用的实例数为 %1。</translation>
    </message>
    <message>
        <source>After the first step, %1 of the instances may fail without a rollback.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>第一批次之后，失败的实例不超过 %1 时不会回滚。</translation>
    </message>
    <message>
        <source>The rollout may leave out %1 of the sites if they cannot be reached.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>灰度发布可跳过的失联站点最多为 %1。</translation>
    </message>
    <message>
        <source>If no instance can try the change, it is stored untested, like a direct write.</source>
        <translation>如果没有实例可以试用，更改将像直接写入一样，未经测试即被保存。</translation>
    </message>
    <message>
        <source>Urgent rollout: it skips the approvals, the metric and the minimum bake time of the policy.</source>
        <translation>加急灰度发布：跳过策略的批准、指标和最短观察时间。</translation>
    </message>
    <message>
        <source>You cannot approve on a read-only connection.</source>
        <translation>无法通过只读连接批准。</translation>
    </message>
    <message>
        <source>Another person must approve your change.</source>
        <translation>您的更改必须由他人批准。</translation>
    </message>
    <message>
        <source>You have approved this change.</source>
        <translation>您已批准此更改。</translation>
    </message>
    <message>
        <source>Sign in to approve this change.</source>
        <translation>请登录以批准此更改。</translation>
    </message>
    <message>
        <source>You are not an approver. Ask one of these: %1</source>
        <extracomment>%1: names of tokens or persons.</extracomment>
        <translation>您不是批准人。请联系：%1</translation>
    </message>
    <message>
        <source>To approve, you need write permission on the application.</source>
        <translation>批准需要该应用的写入权限。</translation>
    </message>
    <message>
        <source>These instances may pass without loading the file: %1.</source>
        <translation>这些实例可能未加载文件就通过：%1。</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>这些站点没有存活的实例：%1。</translation>
    </message>
    <message>
        <source>These services get the change untested: %1.</source>
        <translation>这些服务将收到未经测试的更改：%1。</translation>
    </message>
    <message>
        <source>No instance can try these patches: %1.</source>
        <translation>没有实例可以试用这些补丁：%1。</translation>
    </message>
    <message>
        <source>No instance can try the change now, so it fails if it is approved. Wait until one is back.</source>
        <translation>目前没有实例可以试用此更改，因此批准后它会失败。请等待有实例恢复。</translation>
    </message>
    <message>
        <source>No instance could try the change when it was proposed.</source>
        <translation>提出此更改时，没有实例可以试用它。</translation>
    </message>
    <message>
        <source>A restart of these instances interrupts their services: %1.</source>
        <translation>重启这些实例会中断其服务：%1。</translation>
    </message>
    <message>
        <source>These instances are out of service, and get the change without trying it: %1.</source>
        <translation>以下实例已停用，将不经试用直接获得更改：%1。</translation>
    </message>
    <message>
        <source>The change pins values that %1 has stored for these secrets: %2.</source>
        <translation>此更改将固定 %1 为以下密钥保存的值：%2。</translation>
    </message>
</context>
<context>
    <name>nesoi::ProviderPane</name>
    <message>
        <source>Issuer</source>
        <extracomment>The URL of an OpenID provider.</extracomment>
        <translation>颁发者</translation>
    </message>
    <message>
        <source>Client ID</source>
        <translation>客户端 ID</translation>
    </message>
    <message>
        <source>Scopes</source>
        <translation>作用域</translation>
    </message>
    <message>
        <source>CA file</source>
        <translation>CA 文件</translation>
    </message>
    <message>
        <source>only for a private CA</source>
        <translation>仅用于私有 CA</translation>
    </message>
    <message>
        <source>Open this page in your browser, and confirm the code.</source>
        <translation>请在浏览器中打开此页面并确认代码。</translation>
    </message>
    <message>
        <source>Open Page</source>
        <translation>打开页面</translation>
    </message>
    <message>
        <source>only if the provider needs one</source>
        <translation>仅在提供方需要时填写</translation>
    </message>
    <message>
        <source>Client secret</source>
        <translation>客户端密钥</translation>
    </message>
    <message>
        <source>Token name</source>
        <translation>令牌名称</translation>
    </message>
    <message>
        <source>only to choose among several tokens</source>
        <translation>仅用于在多个令牌中选择</translation>
    </message>
</context>
<context>
    <name>nesoi::RemoveNodeDialog</name>
    <message>
        <source>Remove the node %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>移除节点 %1？</translation>
    </message>
    <message>
        <source>Never remove a node that is still running behind a network partition, or both sides will have a majority.</source>
        <translation>切勿移除仍在网络分区另一侧运行的节点，否则两侧都会拥有多数。</translation>
    </message>
    <message>
        <source>The node will no longer count towards the majority, unless it returns.</source>
        <translation>除非重新上线，该节点将不再计入多数。</translation>
    </message>
    <message>
        <source>You are connected to a node that is cut off, so the nodes that seem dead may be running.</source>
        <translation>您连接的节点已被隔离，看似宕机的节点可能仍在运行。</translation>
    </message>
    <message>
        <source>&amp;Remove Node</source>
        <translation>移除节点(&amp;R)</translation>
    </message>
    <message>
        <source>The node %1 was removed.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>节点 %1 已移除。</translation>
    </message>
    <message>
        <source>You cannot remove the node, because this connection is read-only.</source>
        <translation>此连接为只读，无法移除节点。</translation>
    </message>
    <message>
        <source>Only an administrator can remove the node.</source>
        <translation>只有管理员可以移除节点。</translation>
    </message>
    <message>
        <source>To remove the node, connect to a node of release 0.2.0 or later.</source>
        <translation>要移除节点，请连接到 0.2.0 或更高版本的节点。</translation>
    </message>
</context>
<context>
    <name>nesoi::RenameDialog</name>
    <message>
        <source>Rename %1</source>
        <extracomment>%1: name of an application, a host or a web-hook.</extracomment>
        <translation>重命名 %1</translation>
    </message>
    <message>
        <source>&amp;New name</source>
        <translation>新名称(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <extracomment>Button: shows what the new name changes, before anything is sent.</extracomment>
        <translation>检查(&amp;R)…</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestDialog</name>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>原因，记入历史记录（可选）</translation>
    </message>
    <message>
        <source>The request may have succeeded. It is safe to repeat it.</source>
        <translation>请求可能已成功。可以放心重试。</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestQueue</name>
    <message>
        <source>The response of the node is incomplete.</source>
        <translation>节点的响应不完整。</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceBrowser</name>
    <message>
        <source>Select a single one to see its content.</source>
        <translation>只选择一个即可查看其内容。</translation>
    </message>
    <message>
        <source>Dupl&amp;icate…</source>
        <translation>创建副本(&amp;D)…</translation>
    </message>
    <message>
        <source>R&amp;ename…</source>
        <translation>重命名(&amp;E)…</translation>
    </message>
    <message>
        <source>De&amp;lete…</source>
        <translation>删除(&amp;L)…</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>导入(&amp;I)…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>导出(&amp;X)…</translation>
    </message>
    <message>
        <source>&amp;Filter the List</source>
        <extracomment>Moves the focus to the field that filters the list.</extracomment>
        <translation>筛选列表(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Switch Between List and Text</source>
        <extracomment>Moves the focus between the list and the text beside or below it.</extracomment>
        <translation>在列表与文本之间切换(&amp;S)</translation>
    </message>
    <message>
        <source>Cop&amp;y to Another Cluster…</source>
        <extracomment>Copies a resource, after the user has chosen the cluster and seen the difference.</extracomment>
        <translation>复制到另一个集群(&amp;Y)…</translation>
    </message>
    <message>
        <source>Compare These Applications</source>
        <translation>比较这些应用</translation>
    </message>
    <message>
        <source>Compare With Another Application…</source>
        <translation>与其他应用比较…</translation>
    </message>
    <message>
        <source>An export leaves out the web-hooks for a prefix. Only a backup keeps them.</source>
        <translation>导出不包含针对前缀的网络钩子。只有备份会保留它们。</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceCommands</name>
    <message>
        <source>Application</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Host of %1</source>
        <extracomment>%1 is the name of a service.</extracomment>
        <translation>%1 的主机</translation>
    </message>
    <message>
        <source>Web-hook of %1</source>
        <extracomment>%1 is the name of an application or a service.</extracomment>
        <translation>%1 的网络钩子</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceEditor</name>
    <message>
        <source>The path was copied.</source>
        <translation>已复制路径。</translation>
    </message>
    <message>
        <source>The command that reads it was copied.</source>
        <translation>已复制读取命令。</translation>
    </message>
    <message>
        <source>The command that writes it was copied.</source>
        <translation>已复制写入命令。</translation>
    </message>
    <message>
        <source>JSON of %1</source>
        <translation>%1 的 JSON</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 不存在</translation>
    </message>
    <message>
        <source>It may have been deleted.</source>
        <translation>它可能已被删除。</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>无法读取 %1</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>While a resource is being read. %1: its path.</extracomment>
        <translation>正在读取 %1…</translation>
    </message>
    <message>
        <source>Saving…</source>
        <extracomment>Beside the name of a resource: its changes are being sent to the node.</extracomment>
        <translation>正在保存…</translation>
    </message>
    <message>
        <source>Edited</source>
        <extracomment>Beside the name of a resource: it has unsaved changes.</extracomment>
        <translation>已编辑</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <extracomment>Shows the changes to a resource before they are sent.</extracomment>
        <translation>保存(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <translation>放弃更改(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges the user&apos;s own changes with those that another user made meanwhile.</extracomment>
        <translation>合并(&amp;M)…</translation>
    </message>
    <message>
        <source>Show What &amp;Changed Elsewhere</source>
        <translation>显示别处的更改(&amp;C)</translation>
    </message>
    <message>
        <source>Copy Pat&amp;h</source>
        <translation>复制路径(&amp;H)</translation>
    </message>
    <message>
        <source>Copy as curl (&amp;GET)</source>
        <extracomment>curl is a program; GET is an HTTP method.</extracomment>
        <translation>复制为 curl GET 命令(&amp;G)</translation>
    </message>
    <message>
        <source>Copy as curl (PUT)</source>
        <extracomment>curl is a program; PUT is an HTTP method.</extracomment>
        <translation>复制为 curl PUT 命令(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Read Again</source>
        <translation>重新读取(&amp;R)</translation>
    </message>
    <message>
        <source>Save…</source>
        <extracomment>Button: shows the changes to a resource before they are sent.</extracomment>
        <translation>保存…</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent (%1)</source>
        <translation>发送之前先显示差异 (%1)</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>放弃</translation>
    </message>
    <message>
        <source>Reverts to the version stored on the node. You can undo this.</source>
        <translation>恢复为节点上的内容；可以撤销</translation>
    </message>
    <message>
        <source>More</source>
        <extracomment>Button: opens a menu with more actions.</extracomment>
        <translation>更多</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <extracomment>Shows all versions of a resource.</extracomment>
        <translation>历史记录(&amp;H)</translation>
    </message>
    <message>
        <source>Schema</source>
        <extracomment>Tab: the JSON Schema of an application.</extracomment>
        <translation>Schema</translation>
    </message>
    <message>
        <source>Propose…</source>
        <extracomment>Button: shows a change, and then asks other people to approve it.</extracomment>
        <translation>提交提案…</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceForm</name>
    <message>
        <source>The form cannot show this text, because it is not valid JSON. Correct the text first.</source>
        <translation>表单无法显示此文本，因为它不是有效的 JSON。请先更正文本。</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceHeader</name>
    <message>
        <source>Updated %1</source>
        <extracomment>When a resource was last written. %1: such as &quot;3 minutes ago&quot;.</extracomment>
        <translation>更新于 %1</translation>
    </message>
    <message>
        <source>Changed by %1</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>更改者：%1</translation>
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
        <translation>没有与“%1”匹配的内容</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>显示全部</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>此连接为只读</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>无权访问</translation>
    </message>
    <message>
        <source>None that you have permission to read</source>
        <translation>没有您有权读取的内容</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceOperations</name>
    <message>
        <source>Duplicate Application</source>
        <translation>创建应用副本</translation>
    </message>
    <message>
        <source>New Application</source>
        <translation>新建应用</translation>
    </message>
    <message>
        <source>Duplicate Host</source>
        <translation>创建主机副本</translation>
    </message>
    <message>
        <source>New Host</source>
        <translation>新建主机</translation>
    </message>
    <message>
        <source>Duplicate Web-hook</source>
        <translation>创建网络钩子副本</translation>
    </message>
    <message>
        <source>New Web-hook</source>
        <translation>新建网络钩子</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>%1 was created</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>已创建 %1</translation>
    </message>
    <message>
        <source>New Service</source>
        <translation>新建服务</translation>
    </message>
    <message>
        <source>Name of the &amp;service</source>
        <translation>服务名称(&amp;S)</translation>
    </message>
    <message>
        <source>Its first &amp;host</source>
        <extracomment>Label of a field, in a dialog that also asks for the name of the service.</extracomment>
        <translation>第一个主机(&amp;H)</translation>
    </message>
    <message>
        <source>New Token</source>
        <translation>新建令牌</translation>
    </message>
    <message>
        <source>Your unsent changes are deleted as well. Undo cannot restore them.</source>
        <translation>未发送的更改也会被删除，撤销无法恢复它们。</translation>
    </message>
    <message>
        <source>New Policy</source>
        <translation>新建策略</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceWriter</name>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the token is yours, rotate it to get a secret.</source>
        <extracomment>%1: path of a token.</extracomment>
        <translation>%1 已存在，可能是因为此请求到达了两次。如果这是您的令牌，请轮换它以获取密钥。</translation>
    </message>
    <message>
        <source>The same change is already in the history, followed by another one. Check the history before you send it again.</source>
        <translation>历史记录中已有相同的更改，其后还有另一项更改。再次发送前，请先检查历史记录。</translation>
    </message>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the web-hook is yours, open it and enter its secret again.</source>
        <extracomment>%1: path of a web-hook.</extracomment>
        <translation>%1 已存在，可能是因为此请求到达了两次。如果这是您的网络钩子，请打开它并重新输入密钥。</translation>
    </message>
</context>
<context>
    <name>nesoi::RightsNotice</name>
    <message>
        <source>Your token has permission to read only some applications.</source>
        <translation>您的令牌只能读取部分应用。</translation>
    </message>
    <message>
        <source>Your token does not have permission to read applications.</source>
        <translation>您的令牌无权读取应用。</translation>
    </message>
    <message>
        <source>Your token has permission to read only some services.</source>
        <translation>您的令牌只能读取部分服务。</translation>
    </message>
    <message>
        <source>Your token does not have permission to read services.</source>
        <translation>您的令牌无权读取服务。</translation>
    </message>
    <message>
        <source>Your token has permission to read only some web-hooks.</source>
        <translation>您的令牌只能读取部分网络钩子。</translation>
    </message>
    <message>
        <source>Your token does not have permission to read web-hooks.</source>
        <translation>您的令牌无权读取网络钩子。</translation>
    </message>
    <message>
        <source>Your token has permission to read only some resources.</source>
        <translation>您的令牌只能读取部分资源。</translation>
    </message>
    <message>
        <source>Your token does not have permission to read any resource.</source>
        <translation>您的令牌无权读取任何资源。</translation>
    </message>
    <message>
        <source>Your token has permission to read only a part of %1.</source>
        <extracomment>%1 is a path such as /srv/shop.</extracomment>
        <translation>您的令牌只能读取 %1 的一部分。</translation>
    </message>
    <message>
        <source>Your token does not have permission to read %1.</source>
        <translation>您的令牌无权读取 %1。</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>登录…</translation>
    </message>
    <message>
        <source>Use Another Token…</source>
        <translation>使用其他令牌…</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutFields</name>
    <message>
        <source>Steps</source>
        <translation>批次</translation>
    </message>
    <message>
        <source>How many instances have the change after each step, as increasing counts or percentages.</source>
        <translation>每批之后已应用更改的实例数：递增的数量或百分比。</translation>
    </message>
    <message>
        <source>Canary label</source>
        <translation>金丝雀标签</translation>
    </message>
    <message>
        <source>The instances with this label get the change first.</source>
        <translation>带有此标签的实例最先获得更改。</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>波次</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>按更改顺序排列的站点标签，如“eu,us”或“pilot,shop-*”。</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>每波之后的站点数</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>递增的数量或百分比，如“1,10%,100%”。默认每个站点为一波。</translation>
    </message>
    <message>
        <source>Bake time in seconds</source>
        <extracomment>How long the instances of a rollout&apos;s step must stay healthy.</extracomment>
        <translation>观察时间（秒）</translation>
    </message>
    <message>
        <source>How long the instances of a step must stay healthy.</source>
        <translation>每批实例必须保持正常的时长。</translation>
    </message>
    <message>
        <source>Timeout in seconds</source>
        <translation>超时（秒）</translation>
    </message>
    <message>
        <source>How long an instance may take to become healthy with the change.</source>
        <translation>实例应用更改后进入正常状态的最长时间。</translation>
    </message>
    <message>
        <source>any</source>
        <extracomment>In a list of labels of instances: the rollout begins with no special label.</extracomment>
        <translation>任意</translation>
    </message>
    <message>
        <source>automatic</source>
        <extracomment>In the empty field for a timeout: the cluster chooses it.</extracomment>
        <translation>自动</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>In the empty field for the waves of a rollout.</extracomment>
        <translation>无</translation>
    </message>
    <message>
        <source>The policy requires a bake time of at least %L1 s.</source>
        <translation>策略要求观察时间至少为 %L1 秒。</translation>
    </message>
    <message>
        <source>Correct the field “%1”. %2</source>
        <extracomment>%1: title of a field. %2: a sentence that explains it.</extracomment>
        <translation>请修正“%1”字段。%2</translation>
    </message>
    <message>
        <source>Add Wave</source>
        <extracomment>Button: opens a list of labels. The chosen one becomes the next wave of a rollout.</extracomment>
        <translation>添加波次</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>%1: title of a field. %2: its value.</extracomment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>No running instance is known in these waves: %1</source>
        <extracomment>%1: one or more labels.</extracomment>
        <translation>这些波次中没有已知的运行中实例：%1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutMetrics</name>
    <message>
        <source>not measured yet</source>
        <translation>尚未测量</translation>
    </message>
    <message>
        <source>latest value %L1</source>
        <translation>最新值 %L1</translation>
    </message>
    <message>
        <source>no value (%1)</source>
        <extracomment>Of a metric. %1: English text that says why.</extracomment>
        <translation>没有值（%1）</translation>
    </message>
    <message>
        <source>worst value %L1</source>
        <translation>最差值 %L1</translation>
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
        <translation>低于下限</translation>
    </message>
    <message>
        <source>above the limit</source>
        <translation>超过上限</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutPlans</name>
    <message>
        <source>Promote the rollout of %1</source>
        <translation>全量发布 %1 的更改</translation>
    </message>
    <message>
        <source>Promote</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>全量发布</translation>
    </message>
    <message>
        <source>All instances get the change at once. It will no longer be rolled back if one of them fails.</source>
        <translation>所有实例同时获得更改。即使有实例失败，也不再回滚。</translation>
    </message>
    <message>
        <source>Abort the rollout of %1</source>
        <translation>中止 %1 的灰度发布</translation>
    </message>
    <message>
        <source>Abort Rollout</source>
        <translation>中止灰度发布</translation>
    </message>
    <message>
        <source>Only the instances that are trying the change are rolled back. The application stays as it is.</source>
        <translation>只有正在试用更改的实例会回滚。应用保持不变。</translation>
    </message>
    <message>
        <source>Healthy instances are rolled back in batches, so that the service stays available.</source>
        <translation>健康的实例会分批回滚，以保持服务可用。</translation>
    </message>
    <message>
        <source>Approve the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>批准对 %1 的更改</translation>
    </message>
    <message>
        <source>Reject the change of %1</source>
        <translation>驳回对 %1 的更改</translation>
    </message>
    <message>
        <source>Approve</source>
        <translation>批准</translation>
    </message>
    <message>
        <source>Reject</source>
        <translation>驳回</translation>
    </message>
    <message>
        <source>The rollout starts as soon as the change has all its approvals.</source>
        <translation>更改获得全部批准后，灰度发布即开始。</translation>
    </message>
    <message>
        <source>The proposal ends, and its author sees your reason.</source>
        <translation>提议将结束，提议者会看到您的原因。</translation>
    </message>
    <message>
        <source>Hurry the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>加急 %1 的更改</translation>
    </message>
    <message>
        <source>Give It to All Now</source>
        <translation>立即应用到全部实例</translation>
    </message>
    <message>
        <source>All instances get the stored version at once, so the service may be interrupted. This is an emergency write.</source>
        <translation>所有实例将同时获得已保存的版本，因此服务可能中断。这是一次紧急写入。</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>此后此资源又被更改过。</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutStepBars</name>
    <message numerus="yes">
        <source>Step %L1: %Ln instance(s)</source>
        <translation>
            <numerusform>第 %L1 批：%Ln 个实例</numerusform>
        </translation>
    </message>
    <message>
        <source>The progress of this step is not known, because not all of its hosts were read.</source>
        <translation>未读取本批的全部主机，因此进度未知。</translation>
    </message>
    <message>
        <source>Instances that are healthy with the change: %L1 of %L2.</source>
        <translation>应用更改后正常的实例：%L1 / %L2。</translation>
    </message>
    <message>
        <source>Waiting for the leader to confirm the step.</source>
        <translation>正在等待领导者确认本批。</translation>
    </message>
    <message>
        <source>Bake time left: about %1.</source>
        <extracomment>%1: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>剩余观察时间：约 %1。</translation>
    </message>
    <message>
        <source>%1 (lost)</source>
        <extracomment>%1: name of a site, such as a data centre, that cannot be reached.</extracomment>
        <translation>%1（失联）</translation>
    </message>
    <message>
        <source>no site</source>
        <extracomment>Caption of the step of a rollout whose instances belong to no site, such as a data centre.</extracomment>
        <translation>无站点</translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln instance(s)</source>
        <extracomment>Caption of a step of a rollout. %1: names of sites.</extracomment>
        <translation>
            <numerusform>%1：%Ln 个实例</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutView</name>
    <message>
        <source>Skipped because not alive: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>因未存活而跳过：%1</translation>
    </message>
    <message>
        <source>Skipped because nesoi is too old: %1</source>
        <translation>因 nesoi 版本过旧而跳过：%1</translation>
    </message>
    <message>
        <source>Skipped because it does not reload: %1</source>
        <translation>因不会重新加载而跳过：%1</translation>
    </message>
    <message>
        <source>Skipped: %1</source>
        <translation>已跳过：%1</translation>
    </message>
    <message>
        <source>%1 has failed. %2</source>
        <extracomment>%1: name of a host; %2: a sentence about it, such as &quot;Its check fails since the change.&quot;</extracomment>
        <translation>%1 已失败。%2</translation>
    </message>
    <message>
        <source>The rollout has not changed the application.</source>
        <translation>灰度发布未更改应用。</translation>
    </message>
    <message>
        <source>Rollout in step %1 of %2</source>
        <translation>正在灰度发布第 %1 批，共 %2 批</translation>
    </message>
    <message>
        <source>Being promoted</source>
        <extracomment>State of a rollout: its change is about to be stored for all instances.</extracomment>
        <translation>正在全量发布</translation>
    </message>
    <message>
        <source>Promoted</source>
        <extracomment>State of a rollout: its change was stored for all instances.</extracomment>
        <translation>已全量发布</translation>
    </message>
    <message>
        <source>The change was stored.</source>
        <translation>更改已保存。</translation>
    </message>
    <message>
        <source>Rolled back in step %1 of %2</source>
        <extracomment>State of a rollout: an instance has failed, so the change was withdrawn.</extracomment>
        <translation>已在第 %1 批回滚，共 %2 批</translation>
    </message>
    <message>
        <source>Aborted in step %1 of %2</source>
        <translation>已在第 %1 批中止，共 %2 批</translation>
    </message>
    <message>
        <source>Superseded in step %1 of %2</source>
        <translation>已在第 %1 批被取代，共 %2 批</translation>
    </message>
    <message>
        <source>Another change to the application has ended the rollout.</source>
        <translation>应用的另一处更改结束了此次灰度发布。</translation>
    </message>
    <message>
        <source>This node is too old for rollouts and schemas</source>
        <translation>此节点版本过旧，不支持灰度发布和 Schema</translation>
    </message>
    <message>
        <source>Upgrade all nodes to use them.</source>
        <translation>请升级所有节点以使用这些功能。</translation>
    </message>
    <message>
        <source>The rollout cannot be read</source>
        <translation>无法读取灰度发布</translation>
    </message>
    <message>
        <source>Your token does not have permission to read it.</source>
        <translation>您的令牌无权读取它。</translation>
    </message>
    <message>
        <source>Started by %1, %2.</source>
        <extracomment>About a rollout. %1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>由 %1 于 %2 发起。</translation>
    </message>
    <message>
        <source>Roll Out…</source>
        <extracomment>Gives the edited configuration to the instances, step by step.</extracomment>
        <translation>灰度发布…</translation>
    </message>
    <message>
        <source>Gives your edits to a few instances first, if no other rollout is running</source>
        <translation>如果没有其他灰度发布在进行，先将您的编辑应用到少数实例</translation>
    </message>
    <message>
        <source>Promote…</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>全量发布…</translation>
    </message>
    <message>
        <source>Abort…</source>
        <translation>中止…</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>撤销…</translation>
    </message>
    <message>
        <source>Edit This Change</source>
        <translation>编辑此更改</translation>
    </message>
    <message>
        <source>Some instances are trying another configuration. Saving a change ends the rollout.</source>
        <translation>部分实例正在试用另一份配置。保存更改会结束灰度发布。</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message>
        <source>Save or discard your edits first.</source>
        <translation>请先保存或放弃您的编辑。</translation>
    </message>
    <message>
        <source>This rollout has ended.</source>
        <translation>此灰度发布已结束。</translation>
    </message>
    <message>
        <source>Skipped because out of service: %1</source>
        <translation>因已停用而跳过：%1</translation>
    </message>
    <message>
        <source>Skipped because stopped: %1</source>
        <translation>因已停止而跳过：%1</translation>
    </message>
    <message>
        <source>Not rolled back yet: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>尚未回滚：%1</translation>
    </message>
    <message>
        <source>Failed, but tolerated: %1</source>
        <extracomment>%1: names of hosts. The rollout has continued in spite of their failure.</extracomment>
        <translation>已失败但被容忍：%1</translation>
    </message>
    <message>
        <source>Cannot show that the file was loaded: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>无法证明已加载文件：%1</translation>
    </message>
    <message>
        <source>Not in batches because nesoi is too old: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>因 nesoi 版本过旧而不分批：%1</translation>
    </message>
    <message>
        <source>A node is too old for batches, so all instances of a step change at once.</source>
        <translation>有节点版本过旧，不支持分批，因此同一步骤的所有实例会同时变更。</translation>
    </message>
    <message>
        <source>Skipped because its token may not read the application: %1</source>
        <translation>因令牌无权读取该应用而跳过：%1</translation>
    </message>
    <message>
        <source>Another change has superseded the proposal</source>
        <translation>另一项更改已取代该提议</translation>
    </message>
    <message>
        <source>The rollout could not start</source>
        <translation>灰度发布未能开始</translation>
    </message>
    <message>
        <source>Rejected by %1</source>
        <translation>已被 %1 驳回</translation>
    </message>
    <message>
        <source>Stored untested, because no instance could try the change</source>
        <translation>没有实例可试用此更改，已未经测试直接保存</translation>
    </message>
    <message>
        <source>Waiting for the leader to start the rollout</source>
        <translation>正在等待领导者开始灰度发布</translation>
    </message>
    <message>
        <source>Waiting for approval (%L1 of %L2)</source>
        <extracomment>%1: how many approvals a change has; %2: how many it needs.</extracomment>
        <translation>等待批准（%L1 / %L2）</translation>
    </message>
    <message>
        <source>Approved by %1.</source>
        <translation>已由 %1 批准。</translation>
    </message>
    <message>
        <source>Proposed by %1, %2.</source>
        <extracomment>%1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>由 %1 于 %2 提议。</translation>
    </message>
    <message>
        <source>Approve…</source>
        <translation>批准…</translation>
    </message>
    <message>
        <source>Reject…</source>
        <translation>驳回…</translation>
    </message>
    <message>
        <source>Skipped because the site cannot be reached: %1</source>
        <translation>因站点失联而跳过：%1</translation>
    </message>
    <message>
        <source>The site %1 could not be reached in time. Check its connection, and roll out again.</source>
        <extracomment>%1: name of a site, such as a data centre.</extracomment>
        <translation>未能及时连接站点 %1。请检查其连接后重新发布。</translation>
    </message>
    <message>
        <source>Lost sites: %1</source>
        <extracomment>%1: names of sites, such as data centres, that cannot be reached.</extracomment>
        <translation>失联站点：%1</translation>
    </message>
    <message>
        <source>Skipped because the policy does not name its service: %1</source>
        <translation>因策略未指定其服务而跳过：%1</translation>
    </message>
    <message>
        <source>Reason for the change: %1</source>
        <translation>更改原因：%1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutWatch</name>
    <message>
        <source>Showing this rollout requires a newer release of the console.</source>
        <translation>需要更新版本的控制台。</translation>
    </message>
</context>
<context>
    <name>nesoi::RunningDiff</name>
    <message>
        <source>Before</source>
        <translation>之前</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>With the rollout</source>
        <translation>灰度发布后</translation>
    </message>
    <message>
        <source>Works (%1)</source>
        <extracomment>Titles of two versions of a configuration. %1: the name of the version, such as 3f9c2ab.</extracomment>
        <translation>正常工作（%1）</translation>
    </message>
    <message>
        <source>Running (%1)</source>
        <translation>运行中（%1）</translation>
    </message>
    <message>
        <source>Stored (%1)</source>
        <translation>已保存（%1）</translation>
    </message>
</context>
<context>
    <name>nesoi::SaveWatch</name>
    <message>
        <source>Your change of %1 was saved only on a node that is cut off or down</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>对 %1 的更改只保存在一个已失联或已宕机的节点上</translation>
    </message>
    <message>
        <source>Your change of %1 was overwritten by a write that had not seen it</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>对 %1 的更改被另一次不知晓它的写入覆盖了</translation>
    </message>
    <message>
        <source>The console has kept your edit.</source>
        <translation>控制台已保留此次编辑。</translation>
    </message>
    <message>
        <source>Apply Again…</source>
        <extracomment>Button: reviews a change again that has not reached the cluster.</extracomment>
        <translation>重新应用…</translation>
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
        <translation>搜索(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Replace…</source>
        <translation>替换(&amp;R)…</translation>
    </message>
    <message>
        <source>Searched up to %1…</source>
        <extracomment>Progress of a search. %1: path of a resource.</extracomment>
        <translation>正在搜索 %1 之后的内容…</translation>
    </message>
    <message>
        <source>There may be more results: the search stopped at %1.</source>
        <translation>可能还有更多：搜索在 %1 处结束。</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>The search has failed</source>
        <translation>搜索失败</translation>
    </message>
    <message>
        <source>Which resources contain a text?</source>
        <translation>哪些资源包含某段文本？</translation>
    </message>
    <message>
        <source>Search for a host name, for example. You can replace the text everywhere, and undo the replacement.</source>
        <translation>例如主机名。您可以在所有位置替换它，也可以撤销。</translation>
    </message>
    <message>
        <source>No resource contains “%1”</source>
        <translation>没有资源包含“%1”</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Text in configurations, endpoints, web-hooks…</source>
        <translation>配置、端点、网络钩子中的文本…</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>要查找的文本</translation>
    </message>
    <message>
        <source>Where to search</source>
        <translation>搜索范围</translation>
    </message>
    <message>
        <source>Everywhere</source>
        <translation>所有位置</translation>
    </message>
    <message>
        <source>Applications</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Web-hooks</source>
        <translation>网络钩子</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>区分大小写(&amp;C)</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>替换为</translation>
    </message>
    <message>
        <source>Shows all differences before anything is sent</source>
        <translation>发送前先显示所有差异</translation>
    </message>
    <message>
        <source>Resources that contain the text</source>
        <translation>包含该文本的资源</translation>
    </message>
    <message>
        <source>Searc&amp;h in Contents…</source>
        <extracomment>Opens the page that searches the contents of all resources.</extracomment>
        <translation>在内容中搜索(&amp;I)…</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>它已被删除。</translation>
    </message>
    <message>
        <source>It has been changed since the search. Search again.</source>
        <translation>它在搜索后已被更改。请重新搜索。</translation>
    </message>
    <message>
        <source>Replace “%1” with “%2”</source>
        <extracomment>%1 and %2 are texts in resources.</extracomment>
        <translation>将“%1”替换为“%2”</translation>
    </message>
    <message>
        <source>The search is not complete. Other resources may contain the text, too.</source>
        <translation>搜索尚不完整。其他资源也可能包含该文本。</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Replace %Ln hit(s)…</source>
        <translation>
            <numerusform>替换 %Ln 处匹配(&amp;R)…</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 in %2.</source>
        <extracomment>%1: such as &quot;3 hits&quot;. %2: such as &quot;2 resources&quot;.</extracomment>
        <translation>%2中有 %1。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln hit(s)</source>
        <translation>
            <numerusform>%Ln 处匹配</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s)</source>
        <translation>
            <numerusform>%Ln 个资源</numerusform>
        </translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation>搜索已停止</translation>
    </message>
    <message>
        <source>No resource that you have permission to read contains “%1”</source>
        <translation>您有权读取的内容中均不含“%1”</translation>
    </message>
    <message>
        <source>Schemas and the secrets of web-hooks and tokens are not searched.</source>
        <translation>不搜索 Schema，也不搜索网络钩子和令牌的密钥。</translation>
    </message>
    <message>
        <source>&amp;Whole word</source>
        <translation>全字匹配(&amp;W)</translation>
    </message>
    <message>
        <source>&amp;All</source>
        <extracomment>Box above the hits of a search: all of them are to be replaced.</extracomment>
        <translation>全部(&amp;A)</translation>
    </message>
    <message>
        <source>Search &amp;More</source>
        <extracomment>Button: continues a search.</extracomment>
        <translation>继续搜索(&amp;M)</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>显示密钥</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretDetail</name>
    <message>
        <source>version destroyed or missing</source>
        <translation>版本已销毁或缺失</translation>
    </message>
    <message>
        <source>in a running rollout</source>
        <translation>用于进行中的灰度发布</translation>
    </message>
    <message>
        <source>in a waiting proposal</source>
        <translation>用于等待中的提案</translation>
    </message>
    <message>
        <source>latest version</source>
        <translation>最新版本</translation>
    </message>
    <message>
        <source>older version</source>
        <translation>较旧版本</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <translation>无法读取 %1</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>复制并关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>By</source>
        <translation>操作者</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Show Value</source>
        <translation>显示值</translation>
    </message>
    <message>
        <source>Roll Out This Version…</source>
        <translation>灰度发布此版本…</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>使用者</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>您的令牌无权读取的应用也在使用此密钥。</translation>
    </message>
    <message>
        <source>To use this secret, write %1 in a configuration.</source>
        <translation>要使用此密钥，请在配置中写入 %1。</translation>
    </message>
    <message>
        <source>its programs may still use this version</source>
        <translation>其程序可能仍在使用此版本</translation>
    </message>
    <message>
        <source>its instances may fall back to this version</source>
        <translation>其实例可能回退到此版本</translation>
    </message>
    <message>
        <source>its instances still use this version</source>
        <translation>其实例仍在使用此版本</translation>
    </message>
    <message numerus="yes">
        <source>%Ln instance(s) still use this version</source>
        <translation>
            <numerusform>%Ln 个实例仍在使用此版本</numerusform>
        </translation>
    </message>
    <message>
        <source>stored, but another version is still needed</source>
        <translation>已保存，但仍需要另一个版本</translation>
    </message>
    <message>
        <source>stored; what runs is unknown</source>
        <translation>已保存；运行的版本未知</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretField</name>
    <message>
        <source>set, but hidden</source>
        <extracomment>The web-hook has a secret, but the nodes never show it.</extracomment>
        <translation>已设置，但不显示</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>未设置</translation>
    </message>
    <message>
        <source>New Secret</source>
        <extracomment>Button: creates a new secret for a web-hook.</extracomment>
        <translation>新建密钥</translation>
    </message>
    <message>
        <source>Remove</source>
        <extracomment>Button: removes the secret of a web-hook.</extracomment>
        <translation>移除</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretsPage</name>
    <message>
        <source>Secrets</source>
        <translation>密钥</translation>
    </message>
    <message>
        <source>The console reads a value only if you ask for it.</source>
        <translation>控制台仅在您请求时才读取值。</translation>
    </message>
    <message>
        <source>The list has only the secrets on which your token has a permission.</source>
        <translation>列表仅包含您的令牌有权限的密钥。</translation>
    </message>
    <message>
        <source>&amp;New Secret…</source>
        <translation>新建密钥(&amp;N)…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>使用者</translation>
    </message>
    <message>
        <source>There are no secrets yet</source>
        <translation>还没有密钥</translation>
    </message>
    <message>
        <source>A secret keeps a password encrypted, and out of configurations and their history.</source>
        <translation>密钥以加密方式保存密码，使其不出现在配置及其历史记录中。</translation>
    </message>
    <message>
        <source>Reload Secrets</source>
        <translation>重新加载密钥</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>轮换…</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>名称(&amp;N)</translation>
    </message>
    <message>
        <source>New Secret</source>
        <translation>新建密钥</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>您的令牌无权读取的应用也在使用此密钥。</translation>
    </message>
    <message>
        <source>Another change of %1 is being rolled out, or waits for approvals.</source>
        <translation>%1 的另一项更改正在灰度发布或等待批准。</translation>
    </message>
    <message>
        <source>Your token has no write permission on %1.</source>
        <translation>您的令牌没有 %1 的写入权限。</translation>
    </message>
    <message>
        <source>No application uses this secret.</source>
        <translation>没有应用使用此密钥。</translation>
    </message>
    <message>
        <source>The value becomes a new version. Keep the old value valid until all rollouts have ended.</source>
        <translation>该值将成为新版本。在所有灰度发布结束前，请保持旧值有效。</translation>
    </message>
    <message>
        <source>You can store a new version now, and roll it out later.</source>
        <translation>您可以现在保存新版本，稍后再灰度发布。</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>轮换 %1</translation>
    </message>
    <message>
        <source>Store and Roll Out…</source>
        <translation>保存并灰度发布…</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored</source>
        <translation>已保存 %2 的版本 %1</translation>
    </message>
    <message>
        <source>Roll out version %1 of the secret %2</source>
        <translation>灰度发布密钥 %2 的版本 %1</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored just before yours</source>
        <extracomment>%1: a version. %2: path of a secret.</extracomment>
        <translation>%2 的版本 %1 恰在您的版本之前保存</translation>
    </message>
    <message>
        <source>Your request may have arrived twice. If so, both versions have the same value, and you need only the later one.</source>
        <translation>您的请求可能到达了两次。如果是这样，两个版本的值相同，您只需要较新的那个。</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceEffects</name>
    <message>
        <source>Hosts that stay in service in %1: %2</source>
        <extracomment>%1: name of a service. %2: names of hosts.</extracomment>
        <translation>%1 中继续服务的主机：%2</translation>
    </message>
    <message>
        <source>%1 will have no host left that clients can use.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 将没有可供客户端使用的主机。</translation>
    </message>
    <message>
        <source>%1 may have no host left. The console does not know all of its hosts.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 可能不再有主机。控制台不知道它的全部主机。</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceHeader</name>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln 个主机</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) alive</source>
        <extracomment>About a service. %1: how many of its hosts are alive; %n: how many hosts it has.</extracomment>
        <translation>
            <numerusform>%Ln 个主机中 %1 个存活</numerusform>
        </translation>
    </message>
    <message>
        <source>no master</source>
        <extracomment>About a service: none of its hosts claims to be the master.</extracomment>
        <translation>无主节点</translation>
    </message>
    <message>
        <source>master: %1</source>
        <extracomment>About a service. %1: the host that clients trust as the master.</extracomment>
        <translation>主节点：%1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired</source>
        <extracomment>Number of a service&apos;s hosts that were not refreshed within their lifetime (TTL).</extracomment>
        <translation>
            <numerusform>%Ln 个已过期</numerusform>
        </translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>已过期的主机</translation>
    </message>
    <message>
        <source>They missed their heartbeats. Clients find only those that a floor holds.</source>
        <translation>它们的心跳已中断。客户端只能找到因下限而保留的主机。</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceList</name>
    <message>
        <source>Services</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>按名称筛选</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>新建服务…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln 个服务</numerusform>
        </translation>
    </message>
    <message>
        <source>No services yet</source>
        <translation>还没有服务</translation>
    </message>
    <message>
        <source>A service appears as soon as a host registers for it, or you create its first host.</source>
        <translation>只要有主机为其注册，或您创建其第一个主机，服务就会存在。</translation>
    </message>
    <message>
        <source>The filter searches only service names. A name must contain all the words.</source>
        <translation>只搜索服务名称；名称须包含所有词语。</translation>
    </message>
    <message>
        <source>Reading services…</source>
        <translation>正在读取服务…</translation>
    </message>
    <message>
        <source>Services appear as soon as a node can be reached.</source>
        <translation>一有节点响应，服务就会显示出来。</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceModel</name>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the name of a service.</extracomment>
        <translation>服务</translation>
    </message>
    <message>
        <source>Hosts</source>
        <extracomment>Title of a column: how many hosts a service has.</extracomment>
        <translation>主机</translation>
    </message>
    <message>
        <source>Alive</source>
        <extracomment>Title of a column: how many of a service&apos;s hosts are alive.</extracomment>
        <translation>存活</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: the host that is the master of a service.</extracomment>
        <translation>主节点</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when a host of the service was last changed.</extracomment>
        <translation>更新时间</translation>
    </message>
    <message numerus="yes">
        <source>%Ln out of service</source>
        <comment>hosts</comment>
        <translation>
            <numerusform>%Ln 个已停用</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceProblems</name>
    <message>
        <source>Show the Change</source>
        <translation>查看该更改</translation>
    </message>
    <message>
        <source>Unhealthy instance</source>
        <extracomment>Titles of columns: an instance, since when its health check has been failing, and why.</extracomment>
        <translation>异常实例</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>开始时间</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>起因</translation>
    </message>
    <message>
        <source>Unhealthy instances</source>
        <translation>异常实例</translation>
    </message>
</context>
<context>
    <name>nesoi::ServicesPage</name>
    <message>
        <source>Hosts</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>&amp;New Host…</source>
        <translation>新建主机(&amp;N)…</translation>
    </message>
    <message>
        <source>Show the Service&apos;s &amp;Web-hooks</source>
        <extracomment>The web-hooks that watch a host&apos;s service.</extracomment>
        <translation>显示服务的网络钩子(&amp;W)</translation>
    </message>
    <message>
        <source>No host selected</source>
        <translation>未选择主机</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>在列表中选择一个主机即可查看和编辑。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) selected</source>
        <translation>
            <numerusform>已选择 %Ln 个主机</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) selected</source>
        <translation>
            <numerusform>已选择 %Ln 个服务</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a single one to see its hosts.</source>
        <translation>只选择一个即可查看其主机。</translation>
    </message>
    <message>
        <source>No service selected</source>
        <translation>未选择服务</translation>
    </message>
    <message>
        <source>Choose one in the list to see its hosts.</source>
        <translation>在列表中选择一个服务即可查看其主机。</translation>
    </message>
    <message>
        <source>New &amp;Service…</source>
        <translation>新建服务(&amp;R)…</translation>
    </message>
    <message>
        <source>Export Ser&amp;vices…</source>
        <translation>导出服务(&amp;E)…</translation>
    </message>
    <message>
        <source>Delete Servi&amp;ce…</source>
        <translation>删除服务(&amp;V)…</translation>
    </message>
    <message>
        <source>Open in &amp;Browser</source>
        <extracomment>Opens the web address of a host.</extracomment>
        <translation>在浏览器中打开(&amp;R)</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>E&amp;xpired Hosts (%1)</source>
        <extracomment>Shows the expired hosts of all services. %1: their number.</extracomment>
        <translation>已过期的主机 (%1)(&amp;X)</translation>
    </message>
    <message>
        <source>Delete All E&amp;xpired Hosts…</source>
        <translation>删除所有已过期的主机(&amp;X)…</translation>
    </message>
    <message>
        <source>Take Out of Service…</source>
        <extracomment>Hides the selected hosts from clients, for example to repair them.</extracomment>
        <translation>停用…</translation>
    </message>
    <message>
        <source>Put Back in Service…</source>
        <translation>恢复启用…</translation>
    </message>
    <message>
        <source>Show Form</source>
        <translation>显示表单</translation>
    </message>
    <message>
        <source>Hide Form</source>
        <translation>隐藏表单</translation>
    </message>
    <message>
        <source>An instance of “nesoi run” has registered this host, and reverts your edits.</source>
        <translation>此主机由“nesoi run”的一个实例注册，该实例会还原您的编辑。</translation>
    </message>
</context>
<context>
    <name>nesoi::ShortcutsDialog</name>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
    <message>
        <source>Close</source>
        <extracomment>Button: closes a window that only shows information.</extracomment>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>nesoi::Sidebar</name>
    <message>
        <source>Pages</source>
        <translation>页面</translation>
    </message>
    <message>
        <source>Find…  %1</source>
        <extracomment>Button that opens the command palette; %1 is a shortcut such as Ctrl+K.</extracomment>
        <translation>查找…  %1</translation>
    </message>
    <message>
        <source>Find anything by a few letters of its name</source>
        <extracomment>Tool tip of the button that opens the command palette.</extracomment>
        <translation>输入名称中的几个字母即可找到任何内容</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>查找</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <extracomment>Tool tip: %1 is a page&apos;s name, %2 a shortcut.</extracomment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Token: %1</source>
        <extracomment>%1 is the name of the token that the console uses.</extracomment>
        <translation>令牌：%1</translation>
    </message>
    <message>
        <source>Token not checked</source>
        <translation>令牌未验证</translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation>未登录</translation>
    </message>
    <message>
        <source>Anonymous</source>
        <extracomment>The console uses no token.</extracomment>
        <translation>匿名</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything.</source>
        <translation>任何能访问节点的人都可以读取和修改全部内容。</translation>
    </message>
    <message>
        <source>No token needed</source>
        <extracomment>The cluster needs no tokens.</extracomment>
        <translation>无需令牌</translation>
    </message>
    <message>
        <source>When you sign in, you can also choose: %1</source>
        <extracomment>%1 is a list of names.</extracomment>
        <translation>登录时还可以选择：%1</translation>
    </message>
</context>
<context>
    <name>nesoi::SidebarButton</name>
    <message>
        <source>%1, %2, needs attention</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1，%2，需要注意</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln change(s) waiting for approval</source>
        <extracomment>%1 is the name of a page.</extracomment>
        <translation>
            <numerusform>%1，%Ln 项更改等待批准</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2, critical</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1，%2，严重</translation>
    </message>
</context>
<context>
    <name>nesoi::SignInDialog</name>
    <message>
        <source>&amp;Remember the token on this computer</source>
        <translation>在此计算机上记住令牌(&amp;R)</translation>
    </message>
    <message>
        <source>Sign In to %1</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>登录 %1</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more. Enter another one.</source>
        <translation>集群不再接受您的令牌。请输入其他令牌。</translation>
    </message>
    <message>
        <source>Enter a token. The cluster’s administrator can create one for you.</source>
        <translation>请输入令牌。集群管理员可以为您创建令牌。</translation>
    </message>
    <message>
        <source>On a node, this command prints the administrator’s token:
nesoid --cluster-key-file FILE --admin-token</source>
        <extracomment>The command stays as it is.</extracomment>
        <translation>在节点上，此命令会输出管理员令牌：
nesoid --cluster-key-file FILE --admin-token</translation>
    </message>
    <message>
        <source>The token is stored in your keyring or, if there is none, as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>令牌会存入您的密钥环；如果没有密钥环，则以明文存入 %1。</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>A token has no spaces or special characters. Copy only the token itself.</source>
        <translation>令牌不含空格或特殊字符。请只复制令牌本身。</translation>
    </message>
    <message>
        <source>Checking…</source>
        <extracomment>Button, while the console tries a token.</extracomment>
        <translation>正在验证…</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept this token. It may be mistyped, expired, or meant for another cluster.</source>
        <translation>集群不接受此令牌。它可能输入有误、已过期，或属于另一个集群。</translation>
    </message>
    <message>
        <source>Sign In</source>
        <translation>登录</translation>
    </message>
    <message>
        <source>OpenID Provider</source>
        <translation>OpenID 提供方</translation>
    </message>
    <message>
        <source>Your sign-in has ended.</source>
        <translation>您的登录已失效。</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your account. Ask an administrator for a token that trusts the issuer %1 with the audience %2.</source>
        <translation>集群不接受您的账户。请让管理员创建信任颁发者 %1 且受众为 %2 的令牌。</translation>
    </message>
    <message>
        <source>Your token has expired. Enter another one.</source>
        <translation>您的令牌已过期。请输入其他令牌。</translation>
    </message>
    <message>
        <source>&amp;Import a Context File…</source>
        <translation>导入上下文文件(&amp;I)…</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusList</name>
    <message>
        <source>Critical</source>
        <translation>严重</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Information</source>
        <translation>信息</translation>
    </message>
    <message>
        <source>The Delete key acknowledges this warning, which ends it for all users.</source>
        <translation>按 Delete 键确认此警告，它将对所有用户消失。</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <extracomment>Button: ends a warning that the user has dealt with.</extracomment>
        <translation>确认</translation>
    </message>
    <message>
        <source>%1 or earlier</source>
        <extracomment>When a problem began. %1: a date and a time, or a text such as &quot;2 min ago&quot;.</extracomment>
        <translation>%1 或更早</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusTexts</name>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>No host is usable (expired: %1, out of service: %2).</source>
        <translation>没有可用的主机（已过期：%1，已停用：%2）。</translation>
    </message>
    <message>
        <source>Start an instance, or put a host back into service.</source>
        <translation>请启动一个实例，或重新启用一个主机。</translation>
    </message>
    <message>
        <source>down</source>
        <extracomment>State of a service that has no usable host.</extracomment>
        <translation>不可用</translation>
    </message>
    <message>
        <source>The last instance of the service is gone.</source>
        <translation>该服务的最后一个实例已消失。</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) expired.</source>
        <translation>
            <numerusform>%Ln 个主机中有 %1 个已过期。</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart their programs, or delete the hosts that are gone for good.</source>
        <translation>请重启它们的程序，或删除不再存在的主机。</translation>
    </message>
    <message>
        <source>See its deliveries for the cause, and check the receiver.</source>
        <translation>请在投递记录中查看原因，并检查接收方。</translation>
    </message>
    <message>
        <source>The token expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>令牌已于 %1 过期。</translation>
    </message>
    <message>
        <source>The token expires on %1.</source>
        <translation>令牌将于 %1 过期。</translation>
    </message>
    <message>
        <source>Extend or replace the token, or delete it if it is no longer used.</source>
        <translation>请延长或更换令牌；如不再使用，请将其删除。</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln instance(s) refused the current version.</source>
        <translation>
            <numerusform>%Ln 个实例中有 %1 个拒绝了当前版本。</numerusform>
        </translation>
    </message>
    <message>
        <source>Correct the configuration, or undo the change.</source>
        <translation>请修正配置，或撤销更改。</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message numerus="yes">
        <source>An outdated version runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>%Ln 个实例中有 %1 个在运行过时的版本。</numerusform>
        </translation>
    </message>
    <message>
        <source>See the logs of these instances.</source>
        <translation>请查看这些实例的日志。</translation>
    </message>
    <message>
        <source>old version</source>
        <translation>旧版本</translation>
    </message>
    <message>
        <source>A rollout is in step %1 of %2.</source>
        <translation>灰度发布正在进行第 %1 批，共 %2 批。</translation>
    </message>
    <message>
        <source>Follow its progress, or abort it.</source>
        <translation>请关注其进度，或将其中止。</translation>
    </message>
    <message>
        <source>rolling out</source>
        <translation>发布中</translation>
    </message>
    <message>
        <source>A rollout is waiting for approval (%1 of %2).</source>
        <translation>灰度发布正在等待批准（%1 / %2）。</translation>
    </message>
    <message>
        <source>needs approval</source>
        <translation>待批准</translation>
    </message>
    <message>
        <source>A rollout is waiting to start.</source>
        <translation>灰度发布正在等待开始。</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>The rollout was rolled back.</source>
        <translation>灰度发布已回滚。</translation>
    </message>
    <message>
        <source>Fix the cause, and roll the change out again.</source>
        <translation>请排除原因后重新发布此更改。</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>已回滚</translation>
    </message>
    <message>
        <source>Review the change in the history.</source>
        <translation>请在历史记录中审查此更改。</translation>
    </message>
    <message>
        <source>emergency</source>
        <translation>紧急</translation>
    </message>
    <message>
        <source>Check that the nodes are running and can reach each other.</source>
        <translation>请检查各节点是否在运行且能相互访问。</translation>
    </message>
    <message>
        <source>Check the free disk space and the node&apos;s log.</source>
        <translation>请检查磁盘剩余空间和节点日志。</translation>
    </message>
    <message>
        <source>The node is dead.</source>
        <translation>节点已失效。</translation>
    </message>
    <message>
        <source>Start it again, or remove it from the cluster.</source>
        <translation>请重新启动它，或将其从集群中移除。</translation>
    </message>
    <message>
        <source>The node has been silent for longer than usual.</source>
        <translation>节点无响应的时间比平时更长。</translation>
    </message>
    <message>
        <source>The node is cut off from the majority.</source>
        <translation>节点已与多数节点失去联系。</translation>
    </message>
    <message>
        <source>The node may lack recent changes.</source>
        <translation>节点可能缺少最近的更改。</translation>
    </message>
    <message>
        <source>There is no leader, so web-hooks and rollouts are paused.</source>
        <translation>没有领导者，网络钩子和灰度发布已暂停。</translation>
    </message>
    <message>
        <source>The node cannot write to its disk.</source>
        <translation>节点无法写入磁盘。</translation>
    </message>
    <message>
        <source>The node&apos;s data file is damaged.</source>
        <translation>节点的数据文件已损坏。</translation>
    </message>
    <message>
        <source>Read the node&apos;s log before you stop it.</source>
        <translation>停止节点前，请先查看其日志。</translation>
    </message>
    <message>
        <source>The node&apos;s disk is nearly full.</source>
        <translation>节点的磁盘快满了。</translation>
    </message>
    <message>
        <source>The last backup has failed or is too old.</source>
        <translation>最近一次备份失败或已过旧。</translation>
    </message>
    <message>
        <source>The node uses more than 60 % of its memory.</source>
        <translation>节点的内存使用量已超过 60 %。</translation>
    </message>
    <message>
        <source>The data uses more than 80 % of --max-storage.</source>
        <translation>数据已超过 --max-storage 的 80 %。</translation>
    </message>
    <message>
        <source>Delete data, or raise the limit.</source>
        <translation>请删除数据，或提高上限。</translation>
    </message>
    <message>
        <source>The node&apos;s clock is wrong.</source>
        <translation>节点的时钟不准。</translation>
    </message>
    <message>
        <source>Synchronize the clocks with NTP.</source>
        <translation>请使用 NTP 同步时钟。</translation>
    </message>
    <message>
        <source>The node lacks a key that secrets are encrypted with.</source>
        <translation>节点缺少用于加密机密的密钥。</translation>
    </message>
    <message>
        <source>Give all nodes the same keys.</source>
        <translation>请为所有节点配置相同的密钥。</translation>
    </message>
    <message>
        <source>The certificate expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>证书已于 %1 过期。</translation>
    </message>
    <message>
        <source>The certificate expires on %1.</source>
        <translation>证书将于 %1 过期。</translation>
    </message>
    <message>
        <source>Renew the certificate.</source>
        <translation>请更新证书。</translation>
    </message>
    <message>
        <source>The nodes run different releases: %1.</source>
        <translation>节点运行的版本不同：%1。</translation>
    </message>
    <message>
        <source>Finish the upgrade.</source>
        <translation>请完成升级。</translation>
    </message>
    <message>
        <source>This voter is absent.</source>
        <translation>此投票节点缺席。</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over with nesoi voters set.</source>
        <translation>请启动它，或使用 nesoi voters set 移交其投票权。</translation>
    </message>
    <message>
        <source>There are too few voters, or their change is stuck.</source>
        <translation>投票节点太少，或其变更已停滞。</translation>
    </message>
    <message>
        <source>Start the missing nodes, and run nesoi voters set.</source>
        <translation>请启动缺少的节点，然后运行 nesoi voters set。</translation>
    </message>
    <message>
        <source>The cluster is open: anyone who can reach a node can read and change everything.</source>
        <translation>集群是开放的：任何能连接到节点的人都可以读取和修改全部内容。</translation>
    </message>
    <message>
        <source>Give the nodes a cluster key.</source>
        <translation>请为节点配置集群密钥。</translation>
    </message>
    <message>
        <source>All is well.</source>
        <translation>一切正常。</translation>
    </message>
    <message>
        <source>Waiting for the current status…</source>
        <translation>正在等待当前状态…</translation>
    </message>
    <message>
        <source>The status could not be read. %1</source>
        <translation>无法读取状态。%1</translation>
    </message>
    <message>
        <source>This node is too old to report problems. Upgrade it to release 0.3.0 or later.</source>
        <translation>此节点版本过旧，无法报告问题。请升级到 0.3.0 或更高版本。</translation>
    </message>
    <message>
        <source>The status is incomplete. %1</source>
        <translation>状态信息不完整。%1</translation>
    </message>
    <message>
        <source>Your token does not have permission to read everything.</source>
        <translation>您的令牌没有读取全部内容的权限。</translation>
    </message>
    <message>
        <source>Only the most severe entries are shown.</source>
        <translation>仅显示最严重的条目。</translation>
    </message>
    <message>
        <source>Without a leader, the state of web-hooks is unknown.</source>
        <translation>没有领导者，网络钩子的状态未知。</translation>
    </message>
    <message>
        <source>A node has not reported its state.</source>
        <translation>有节点尚未报告其状态。</translation>
    </message>
    <message>
        <source>The node has left the cluster.</source>
        <translation>该节点已离开集群。</translation>
    </message>
    <message>
        <source>Start it again if it is still needed.</source>
        <translation>如果仍然需要，请重新启动它。</translation>
    </message>
    <message>
        <source>%1 of %2 healthy</source>
        <extracomment>%1 and %2: numbers of instances of a service.</extracomment>
        <translation>%2 个中 %1 个正常</translation>
    </message>
    <message>
        <source>Review that change, and undo it if it is the cause.</source>
        <translation>请检查该更改，如果是它导致的，请撤销。</translation>
    </message>
    <message>
        <source>If this is not intended, see the logs of its instances and the recent changes.</source>
        <translation>如非有意，请查看其实例的日志和最近的更改。</translation>
    </message>
    <message>
        <source>gone</source>
        <extracomment>State of a service whose last host was deleted.</extracomment>
        <translation>已消失</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) out of service.</source>
        <translation>
            <numerusform>%Ln 个主机中 %1 个已停用。</numerusform>
        </translation>
    </message>
    <message>
        <source>Put them back in service when they are ready.</source>
        <translation>准备就绪后请重新启用。</translation>
    </message>
    <message>
        <source>The service is below its floor, so clients also get expired hosts (alive: %1, held: %2).</source>
        <extracomment>The floor is the smallest share of a service&apos;s hosts that must be alive.</extracomment>
        <translation>服务低于下限，客户端也会获得已过期的主机（存活：%1，保留：%2）。</translation>
    </message>
    <message>
        <source>below its floor</source>
        <translation>低于下限</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) expired because of refused tokens, such as “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>
            <numerusform>%Ln 个主机因令牌（如“%1”）被拒绝而过期。</numerusform>
        </translation>
    </message>
    <message>
        <source>Extend or correct these tokens, or give the instances new ones.</source>
        <translation>请延长或修正这些令牌，或为实例提供新令牌。</translation>
    </message>
    <message>
        <source>The policy was deleted, so its rules no longer apply.</source>
        <translation>策略已删除，其规则不再生效。</translation>
    </message>
    <message>
        <source>If this is not intended, undo the deletion.</source>
        <translation>如非有意，请撤销删除。</translation>
    </message>
    <message>
        <source>Its version of the secret “%1” was destroyed, so no new instance can start.</source>
        <translation>其使用的密钥“%1”版本已销毁，新实例无法启动。</translation>
    </message>
    <message>
        <source>Roll out another version of the secret.</source>
        <translation>请发布该密钥的其他版本。</translation>
    </message>
    <message numerus="yes">
        <source>A version that the restored backup lacks runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>%Ln 个实例中有 %1 个运行着所恢复备份中没有的版本。</numerusform>
        </translation>
    </message>
    <message>
        <source>Roll that configuration out again, because new instances cannot get it.</source>
        <translation>请重新发布该配置，因为新实例无法获取它。</translation>
    </message>
    <message numerus="yes">
        <source>The application was deleted, but is still used by %Ln instance(s).</source>
        <translation>
            <numerusform>应用已删除，但仍有 %Ln 个实例在使用。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Patches are ignored by %Ln instance(s) with an older nesoi.</source>
        <translation>
            <numerusform>%Ln 个使用旧版 nesoi 的实例忽略了补丁。</numerusform>
        </translation>
    </message>
    <message>
        <source>Upgrade nesoi on these hosts.</source>
        <translation>请升级这些主机上的 nesoi。</translation>
    </message>
    <message>
        <source>The last change was reverted, because most instances had refused it.</source>
        <translation>上次更改因被多数实例拒绝而已还原。</translation>
    </message>
    <message>
        <source>reverted</source>
        <translation>已还原</translation>
    </message>
    <message>
        <source>The refused version cannot be reverted automatically.</source>
        <translation>无法自动还原被拒绝的版本。</translation>
    </message>
    <message>
        <source>untested</source>
        <translation>未经测试</translation>
    </message>
    <message>
        <source>A proposed change could not start. %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>提议的更改无法开始。%1</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>未开始</translation>
    </message>
    <message>
        <source>Your proposal was rejected.</source>
        <translation>您的提案已被驳回。</translation>
    </message>
    <message>
        <source>Edit the change, and propose it again.</source>
        <translation>请编辑更改后重新提交提案。</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>已驳回</translation>
    </message>
    <message>
        <source>An emergency write or an urgent rollout bypassed the policy.</source>
        <translation>紧急写入或加急灰度发布绕过了策略。</translation>
    </message>
    <message>
        <source>A rollout is running, or a proposal is waiting.</source>
        <translation>有灰度发布正在进行，或有提案在等待。</translation>
    </message>
    <message>
        <source>The previous version violates the schema.</source>
        <translation>上一版本不符合 Schema。</translation>
    </message>
    <message>
        <source>The previous version needs a secret that was destroyed.</source>
        <translation>上一版本需要已销毁的密钥。</translation>
    </message>
    <message>
        <source>The history does not have the previous version.</source>
        <translation>历史记录中没有上一版本。</translation>
    </message>
    <message>
        <source>Most instances do not run the previous version.</source>
        <translation>多数实例未运行上一版本。</translation>
    </message>
    <message>
        <source>The refused version is a revert itself.</source>
        <translation>被拒绝的版本本身就是一次还原。</translation>
    </message>
    <message>
        <source>Another application was refused with it, and cannot be reverted.</source>
        <translation>另一个应用同时被拒绝，且无法还原。</translation>
    </message>
    <message>
        <source>The node has no keys of a trusted issuer, so sign-ins with its JWTs fail.</source>
        <translation>节点缺少受信任颁发者的公钥，使用其 JWT 的登录会失败。</translation>
    </message>
    <message>
        <source>See the node&apos;s log for the issuer and the cause.</source>
        <translation>请在节点日志中查看颁发者和原因。</translation>
    </message>
    <message>
        <source>A person other than its author must review and approve it.</source>
        <translation>必须由作者以外的人检查并批准。</translation>
    </message>
    <message>
        <source>Host names that several instances use: %1.</source>
        <translation>被多个实例使用的主机名：%1 个。</translation>
    </message>
    <message>
        <source>Give each instance its own name.</source>
        <translation>请为每个实例指定不同的名称。</translation>
    </message>
    <message>
        <source>Instances whose reload keeps failing: %1.</source>
        <translation>重新加载持续失败的实例：%1 个。</translation>
    </message>
    <message>
        <source>Instances that cannot render a template: %1.</source>
        <translation>无法渲染模板的实例：%1 个。</translation>
    </message>
    <message>
        <source>Instances whose file was edited or deleted outside of Nesoi: %1.</source>
        <translation>文件在 Nesoi 之外被编辑或删除的实例：%1 个。</translation>
    </message>
    <message>
        <source>Instances whose health keeps changing: %1.</source>
        <translation>健康状态反复变化的实例：%1 个。</translation>
    </message>
    <message>
        <source>Instances that are waiting for their configuration: %1.</source>
        <translation>正在等待配置的实例：%1 个。</translation>
    </message>
    <message>
        <source>The current version failed on the first instances, so it is held back from the others.</source>
        <translation>当前版本在最先尝试的实例上失败，因此暂不下发给其他实例。</translation>
    </message>
    <message>
        <source>Hosts are missing since the restore (returned: %1, in the backup: %2).</source>
        <translation>恢复后有主机缺失（已返回：%1，备份中：%2）。</translation>
    </message>
    <message>
        <source>If the tokens of the instances are newer than the backup, issue them again.</source>
        <translation>如果实例的令牌比备份新，请重新签发。</translation>
    </message>
    <message>
        <source>The service has lost its master %1.</source>
        <extracomment>%1: path of a host.</extracomment>
        <translation>该服务已失去主节点 %1。</translation>
    </message>
    <message>
        <source>Bring that host back, or make another one the master.</source>
        <translation>请恢复该主机，或将另一台主机设为主节点。</translation>
    </message>
    <message>
        <source>The node&apos;s disk is slow.</source>
        <translation>节点的磁盘速度很慢。</translation>
    </message>
    <message>
        <source>Check the disk and what else uses it.</source>
        <translation>请检查磁盘以及使用它的其他程序。</translation>
    </message>
    <message>
        <source>A change was stored untested for some or all instances.</source>
        <translation>更改已保存，但对部分或全部实例未经测试。</translation>
    </message>
    <message>
        <source>The cluster was restored from a backup, so revoked tokens and destroyed secrets may be back.</source>
        <translation>集群已从备份恢复，已吊销的令牌和已销毁的密钥可能重新出现。</translation>
    </message>
    <message>
        <source>Revoke, rotate or destroy them again. Then acknowledge this warning.</source>
        <translation>请重新吊销、轮换或销毁它们，然后确认此警告。</translation>
    </message>
    <message>
        <source>Undo the deletion of %1, or stop these instances.</source>
        <translation>请撤销对 %1 的删除，或停止这些实例。</translation>
    </message>
    <message>
        <source>Create %1, or correct --app of these instances.</source>
        <translation>请创建 %1，或更正这些实例的 --app。</translation>
    </message>
    <message>
        <source>See the logs of these instances to find out why they wait for %1.</source>
        <translation>请查看这些实例的日志，了解它们为何在等待 %1。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln delivery attempt(s) to a web-hook failed.</source>
        <translation>
            <numerusform>向网络钩子的 %Ln 次投递尝试失败。</numerusform>
        </translation>
    </message>
    <message>
        <source>The health of its instances is unknown, because this node is too old.</source>
        <translation>此节点版本过旧，因此其实例的健康状况未知。</translation>
    </message>
    <message>
        <source>The version had been healthy, so it gets a second trial.</source>
        <translation>该版本此前运行正常，因此会再试一次。</translation>
    </message>
    <message>
        <source>No instance is in service.</source>
        <translation>没有启用中的实例。</translation>
    </message>
    <message>
        <source>Check the disks and the permissions on these hosts.</source>
        <translation>请检查这些主机上的磁盘和权限。</translation>
    </message>
    <message>
        <source>Check that the tokens of these instances may read the application and its secrets.</source>
        <translation>请检查这些实例的令牌是否有权读取该应用及其密钥。</translation>
    </message>
    <message>
        <source>Instances have refused a recent version, and no later one has passed yet.</source>
        <translation>实例拒绝了最近的一个版本，之后的版本尚未通过试运行。</translation>
    </message>
    <message>
        <source>None of them is in a service that counts under the policy.</source>
        <translation>这些实例都不属于策略所计入的服务。</translation>
    </message>
    <message>
        <source>The application does not exist, but instances use it.</source>
        <translation>应用不存在，但仍有实例在使用它。</translation>
    </message>
    <message>
        <source>Restore a backup, or create the application again.</source>
        <translation>请恢复备份，或重新创建该应用。</translation>
    </message>
    <message>
        <source>The instances change in turns. If this lasts, see their logs.</source>
        <translation>实例正在依次切换。如果这种情况持续，请查看它们的日志。</translation>
    </message>
    <message>
        <source>Check the disk and the permissions on that host, and roll the change out again.</source>
        <translation>请检查该主机上的磁盘和权限，然后重新发布此更改。</translation>
    </message>
    <message>
        <source>The next reload or restart discards the edit, so store it in Nesoi first. If the program rewrites its own file, use --keep-edits, or remove that file from the application if that is a folder. An edited file that has left a folder stays until you delete it.</source>
        <translation>下次重新加载或重启会丢弃此编辑，请先将其保存到 Nesoi。如果程序会改写自己的文件，请使用 --keep-edits；如果应用是文件夹，请将该文件从应用中移除。已从文件夹中移出的已编辑文件会一直保留，直到您将其删除。</translation>
    </message>
    <message>
        <source>If the program is only slow to start, give the rollout a longer timeout (--timeout), or use nesoi run --start-timeout.</source>
        <extracomment>After a rollback. The words with dashes are options, and &quot;nesoi run&quot; is a command.</extracomment>
        <translation>如果程序只是启动较慢，请延长发布的超时（--timeout），或使用 nesoi run --start-timeout。</translation>
    </message>
    <message>
        <source>Instances that cannot write the file with the current version: %1.</source>
        <extracomment>%1: a number.</extracomment>
        <translation>无法写入当前版本文件的实例：%1 个。</translation>
    </message>
    <message>
        <source>No instance serves, because all are restarting or starting.</source>
        <translation>所有实例都在启动或重启，因此没有实例在提供服务。</translation>
    </message>
    <message>
        <source>If this lasts, see the logs of the instances.</source>
        <translation>如果这种情况持续，请查看实例的日志。</translation>
    </message>
    <message>
        <source>Check the services that the instances depend on, and see their logs. Nesoi tries that change by itself, and keeps it if it helps.</source>
        <translation>请检查实例所依赖的服务，并查看实例的日志。Nesoi 会自行尝试该更改，如果有效则予以保留。</translation>
    </message>
    <message>
        <source>Nesoi withholds a change of %1 from failing instances.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi 暂未将 %1 的更改下发给故障实例。</translation>
    </message>
    <message>
        <source>Nesoi tries a change of %1, because the earlier version does not work.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>由于先前的版本无法工作，Nesoi 正在尝试 %1 的更改。</translation>
    </message>
    <message>
        <source>Nesoi has returned instances to the earlier version of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi 已将实例恢复到 %1 的先前版本。</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for new hosts in a template.</source>
        <translation>Nesoi 已因模板中的新主机重启或重新加载实例。</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for a change of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi 已因 %1 的更改重启或重新加载实例。</translation>
    </message>
    <message>
        <source>A change was overwritten by a write that had not seen it.</source>
        <translation>一项更改被另一次不知晓它的写入覆盖了。</translation>
    </message>
    <message>
        <source>Open it in the history, and make it again. If it is not needed, acknowledge this entry.</source>
        <translation>请在历史记录中打开它并重新更改。如果不再需要，请确认此条目。</translation>
    </message>
    <message>
        <source>Nodes are running, but cannot reach each other directly: %1.</source>
        <extracomment>%1: pairs of addresses.</extracomment>
        <translation>节点正在运行，但彼此无法直接通信：%1。</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between them. Allow UDP and TCP in both directions.</source>
        <translation>请检查它们之间的网络和防火墙，并双向放行 UDP 和 TCP。</translation>
    </message>
    <message>
        <source>Stored timestamps lie in the future, up to %1. Until then, further changes of these resources get wrong times, too.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>已保存的时间戳位于未来，最晚至 %1。在此之前，这些资源的后续更改也会得到错误的时间。</translation>
    </message>
    <message>
        <source>Check the clocks of all nodes. If they are right, this ends by itself at that time.</source>
        <translation>请检查所有节点的时钟。如果时钟正确，此情况到那时会自行结束。</translation>
    </message>
    <message>
        <source>The connected node sees no majority, so it may be the one that is cut off. Check the network, and whether the other nodes are running.</source>
        <translation>当前连接的节点看不到多数节点，因此失去联系的可能正是它。请检查网络以及其他节点是否在运行。</translation>
    </message>
    <message>
        <source>If it has lost its vote through nesoi voters set --force, it must stay off, or it could form a second majority. Otherwise, start it again or remove it.</source>
        <translation>如果它因 nesoi voters set --force 失去了投票权，就必须保持关闭，否则可能形成第二个多数。如果不是，请重新启动或移除它。</translation>
    </message>
    <message>
        <source>The deletion of the application was overwritten by a write that had not seen it.</source>
        <translation>应用的删除被一次不知晓它的写入覆盖了。</translation>
    </message>
    <message>
        <source>Delete the application again, or acknowledge this entry to keep it.</source>
        <translation>请再次删除该应用，或确认此条目以保留它。</translation>
    </message>
    <message>
        <source>A change was overwritten by a deletion that had not seen it.</source>
        <translation>一项更改被一次不知晓它的删除覆盖了。</translation>
    </message>
    <message>
        <source>Restore that version from the history, or acknowledge this entry.</source>
        <translation>请从历史记录中恢复该版本，或确认此条目。</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over to another node.</source>
        <translation>请启动它，或将其投票权移交给其他节点。</translation>
    </message>
    <message>
        <source>The node is running, but cut off.</source>
        <translation>节点正在运行，但已失去联系。</translation>
    </message>
    <message>
        <source>The node is running and sees a majority, but the connected node cannot reach it.</source>
        <translation>节点正在运行且能联系到多数节点，但当前连接的节点无法访问它。</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between the nodes.</source>
        <translation>请检查节点之间的网络和防火墙。</translation>
    </message>
    <message>
        <source>Site %1 has no live instance.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>站点 %1 没有存活的实例。</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>这些站点没有存活的实例：%1。</translation>
    </message>
    <message>
        <source>Check the machines there, and their connection to the nodes.</source>
        <translation>请检查那里的机器及其与节点的连接。</translation>
    </message>
    <message>
        <source>site lost</source>
        <extracomment>State of a service that has no live instance in a site, such as a data centre.</extracomment>
        <translation>站点失联</translation>
    </message>
    <message>
        <source>A change of %1 may be the cause.</source>
        <extracomment>%1: path of an application. %2: a text such as &quot;just now&quot; or &quot;3 min ago&quot;.</extracomment>
        <translation>原因可能是 %1 的某次更改。</translation>
    </message>
    <message>
        <source>%1 was changed %2.</source>
        <translation>%1 被更改（%2）。</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusWatch</name>
    <message>
        <source>The response of the node is invalid.</source>
        <translation>节点的响应无效。</translation>
    </message>
</context>
<context>
    <name>nesoi::StoreDialog</name>
    <message>
        <source>Enter a text in UTF-8 of at most 64 KiB. Encode binary data, for example with base64.</source>
        <translation>请输入不超过 64 KiB 的 UTF-8 文本。二进制数据请用 base64 等方式编码。</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message>
        <source>From File…</source>
        <translation>从文件…</translation>
    </message>
    <message>
        <source>You can paste several lines. A final line break is left out.</source>
        <translation>可以粘贴多行。末尾的换行符会被去掉。</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>放弃已输入的内容？</translation>
    </message>
</context>
<context>
    <name>nesoi::SubjectField</name>
    <message>
        <source>There is no application %1 yet: the web-hook waits for it.</source>
        <translation>应用 %1 尚不存在：网络钩子会等待它出现。</translation>
    </message>
    <message>
        <source>There is no service %1 yet: the web-hook waits for it.</source>
        <translation>服务 %1 尚不存在：网络钩子会等待它出现。</translation>
    </message>
    <message>
        <source>&amp;Watches</source>
        <extracomment>Label of a field: the application or service that a web-hook watches.</extracomment>
        <translation>监视对象(&amp;W)</translation>
    </message>
    <message>
        <source>A web-hook for a prefix needs release 0.6.0 on all nodes. Upgrade them, or enter one application.</source>
        <translation>针对前缀的网络钩子要求所有节点均为 0.6.0 版。请升级节点，或输入单个应用。</translation>
    </message>
    <message>
        <source>Enter /app/NAME for an application, /app/PREFIX* for several, or /srv/NAME for a service.</source>
        <extracomment>Keep &quot;/app/&quot; and &quot;/srv/&quot; as they are. NAME and PREFIX may be translated.</extracomment>
        <translation>应用请写 /app/名称，多个应用请写 /app/前缀*，服务请写 /srv/名称。</translation>
    </message>
</context>
<context>
    <name>nesoi::ThemeMenu</name>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the theme of the desktop.</extracomment>
        <translation>跟随系统(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <extracomment>Theme with dark text on a light background.</extracomment>
        <translation>浅色(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <extracomment>Theme with light text on a dark background.</extracomment>
        <translation>深色(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>主题(&amp;T)</translation>
    </message>
</context>
<context>
    <name>nesoi::TileList</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <extracomment>The last tile stands for the nodes or applications that have no tile of their own.</extracomment>
        <translation>
            <numerusform>还有 %Ln 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>显示全部</translation>
    </message>
</context>
<context>
    <name>nesoi::TimelineView</name>
    <message>
        <source>Undo…</source>
        <translation>撤销…</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>恢复…</translation>
    </message>
    <message>
        <source>History</source>
        <extracomment>Title of a tab: the changes and rollouts of an application.</extracomment>
        <translation>历史记录</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenForm</name>
    <message>
        <source>Path</source>
        <translation>路径</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>Add Rule</source>
        <translation>添加规则</translation>
    </message>
    <message>
        <source>Remove this rule</source>
        <translation>移除此规则</translation>
    </message>
    <message>
        <source>read</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>读取</translation>
    </message>
    <message>
        <source>read and write</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>读取和写入</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>无</translation>
    </message>
    <message>
        <source>Permissions</source>
        <extracomment>Heading of a list of rules.</extracomment>
        <translation>权限</translation>
    </message>
    <message>
        <source>A rule also applies to everything below its path. If several rules match, the one with the longest path wins.</source>
        <translation>规则也适用于其路径下的所有内容。如果有多条规则匹配，则以路径最长的为准。</translation>
    </message>
    <message>
        <source>Expires on</source>
        <extracomment>Check box, followed by a time.</extracomment>
        <translation>过期时间</translation>
    </message>
    <message>
        <source>Time of expiry</source>
        <translation>过期时间</translation>
    </message>
    <message>
        <source>store (only secrets)</source>
        <extracomment>What a token may do at a path below /secrets: store new values, but read none.</extracomment>
        <translation>存储（仅限密钥）</translation>
    </message>
    <message>
        <source>This token also has “trust” or “quota”. The form keeps them, and the Text tab shows them.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>此令牌还包含“trust”或“quota”。表单会保留它们，可在“文本”选项卡中查看。</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenPresetFields</name>
    <message>
        <source>Enter the full name of an existing application.</source>
        <translation>请输入现有应用的完整名称。</translation>
    </message>
    <message>
        <source>No secrets were added. %1</source>
        <extracomment>%1: a sentence.</extracomment>
        <translation>未添加密钥。%1</translation>
    </message>
    <message>
        <source>Instance: runs an application</source>
        <translation>实例：运行应用</translation>
    </message>
    <message>
        <source>CI: changes an application</source>
        <translation>CI：更改应用</translation>
    </message>
    <message>
        <source>Reader: changes nothing</source>
        <translation>只读：不做更改</translation>
    </message>
    <message>
        <source>On call: changes all applications and services</source>
        <translation>值班：更改所有应用和服务</translation>
    </message>
    <message>
        <source>Prometheus: reads metrics and hosts</source>
        <translation>Prometheus：读取指标和主机</translation>
    </message>
    <message>
        <source>Preset</source>
        <extracomment>A ready-made set of permissions for a token.</extracomment>
        <translation>预设</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>May read the &amp;secrets that the application uses now</source>
        <translation>可读取应用当前使用的密钥(&amp;S)</translation>
    </message>
    <message>
        <source>The console knows no application with this name. Check the spelling.</source>
        <translation>控制台未找到此名称的应用。请检查拼写。</translation>
    </message>
</context>
<context>
    <name>nesoi::TokensPage</name>
    <message>
        <source>never</source>
        <translation>永不</translation>
    </message>
    <message>
        <source>You use the token “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>您正在使用令牌“%1”。</translation>
    </message>
    <message>
        <source>There are no tokens yet</source>
        <translation>还没有令牌</translation>
    </message>
    <message>
        <source>Create one for each application or person. A token defines what its owner has permission to read and change.</source>
        <translation>请为每个应用或人员创建一个。它规定其所有者可以读取和修改的内容。</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>&amp;New Token…</source>
        <translation>新建令牌(&amp;N)…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>过期时间</translation>
    </message>
    <message>
        <source>secret revoked</source>
        <extracomment>State of a token, in place of the time at which it expires.</extracomment>
        <translation>密钥已吊销</translation>
    </message>
    <message>
        <source>This token cannot be used. Delete it, or save a change to get a new secret.</source>
        <translation>此令牌已无法使用。请删除它，或保存一项更改以获得新的密钥。</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>轮换…</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>轮换 %1</translation>
    </message>
    <message>
        <source>Overlap in minutes</source>
        <translation>过渡期（分钟）</translation>
    </message>
    <message>
        <source>The token gets a new secret. The previous one stays valid for this time, so that its users can switch. After a leak, enter 0.</source>
        <translation>令牌将获得新密钥。旧密钥在此期间仍然有效，以便使用者切换。如已泄露，请输入 0。</translation>
    </message>
    <message>
        <source>Rotate</source>
        <translation>轮换</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
</context>
<context>
    <name>nesoi::UnsavedGuard</name>
    <message>
        <source>Unsaved Changes</source>
        <translation>未保存的更改</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) were not saved. Discard them?</source>
        <translation>
            <numerusform>有 %n 处更改未保存。放弃这些更改吗？</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep &amp;Editing</source>
        <extracomment>Button: closes this question, so that the user can save the changes.</extracomment>
        <translation>继续编辑(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <extracomment>Button: discards the unsaved changes.</extracomment>
        <translation>放弃更改(&amp;D)</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionDiff</name>
    <message>
        <source>The difference is not known: the history does not have the earlier version.</source>
        <translation>差异未知：历史记录中没有之前的版本。</translation>
    </message>
    <message>
        <source>The difference is not known. %1</source>
        <translation>差异未知。%1</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionList</name>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>The history could not be read. %1</source>
        <translation>无法读取历史记录。%1</translation>
    </message>
    <message numerus="yes">
        <source>Reading the history: %Ln change(s) so far…</source>
        <translation>
            <numerusform>正在读取历史记录：目前 %Ln 处更改…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Only the newest %Ln change(s) have been read.</source>
        <translation>
            <numerusform>只读取了最新的 %Ln 处更改。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln change(s).</source>
        <extracomment>%1: the number of changes that the filter leaves.</extracomment>
        <translation>
            <numerusform>%Ln 处更改中的 %1 处。</numerusform>
        </translation>
    </message>
    <message>
        <source>The history has no changes here.</source>
        <translation>此处没有更改的历史记录。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s).</source>
        <translation>
            <numerusform>%Ln 处更改。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The history has %Ln gap(s): some versions are not kept.</source>
        <translation>
            <numerusform>历史记录有 %Ln 处缺失：部分版本未保留。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s) cannot be reached, and may have more changes.</source>
        <translation>
            <numerusform>%Ln 个节点无法连接，其中可能还有更多更改。</numerusform>
        </translation>
    </message>
    <message>
        <source>The node reports that some versions are missing.</source>
        <translation>节点报告部分版本缺失。</translation>
    </message>
    <message>
        <source>This node is too old to list changed keys and rollouts.</source>
        <translation>此节点版本过旧，无法列出更改的键和灰度发布。</translation>
    </message>
    <message>
        <source>Changes of hosts are left out.</source>
        <translation>已省略主机的更改。</translation>
    </message>
    <message numerus="yes">
        <source>The keys of %Ln change(s) are not fully known.</source>
        <translation>
            <numerusform>%Ln 项更改的键不完全可知。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::VersionModel</name>
    <message>
        <source>%1, but overwritten</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. Another user changed it at the same time and won.</extracomment>
        <translation>%1，但被覆盖</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>资源</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>By</source>
        <extracomment>Title of a column: who made a change.</extracomment>
        <translation>操作者</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why a change was made.</extracomment>
        <translation>原因</translation>
    </message>
    <message>
        <source>%1, after a gap</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. The version before is missing in the history.</extracomment>
        <translation>%1（此前有缺失）</translation>
    </message>
    <message>
        <source>rollout waiting</source>
        <translation>灰度发布等待中</translation>
    </message>
    <message>
        <source>rollout running</source>
        <translation>灰度发布进行中</translation>
    </message>
    <message>
        <source>rollout promoted</source>
        <translation>已全量发布</translation>
    </message>
    <message>
        <source>rollout rolled back</source>
        <translation>灰度发布已回滚</translation>
    </message>
    <message>
        <source>rollout aborted</source>
        <translation>灰度发布已中止</translation>
    </message>
    <message>
        <source>rollout superseded</source>
        <translation>灰度发布已被取代</translation>
    </message>
    <message>
        <source>rollout rejected</source>
        <translation>灰度发布被驳回</translation>
    </message>
    <message>
        <source>rollout not started</source>
        <translation>灰度发布未能开始</translation>
    </message>
    <message>
        <source>stored without a trial</source>
        <translation>未经试用即保存</translation>
    </message>
    <message>
        <source>rollout, outcome unknown</source>
        <translation>灰度发布，结果未知</translation>
    </message>
    <message>
        <source>(not known)</source>
        <extracomment>It is not known which keys a change has changed.</extracomment>
        <translation>（未知）</translation>
    </message>
    <message>
        <source>Changed keys</source>
        <translation>更改的键</translation>
    </message>
    <message>
        <source>created</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>已创建</translation>
    </message>
    <message>
        <source>changed</source>
        <extracomment>What happened to a resource: its content was changed.</extracomment>
        <translation>已更改</translation>
    </message>
    <message>
        <source>deleted</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>已删除</translation>
    </message>
    <message>
        <source>expired</source>
        <extracomment>What happened to a host: its last heartbeat is too long ago.</extracomment>
        <translation>已过期</translation>
    </message>
    <message>
        <source>came back</source>
        <extracomment>What happened to a host: it had expired and sent a heartbeat again.</extracomment>
        <translation>已恢复</translation>
    </message>
    <message>
        <source>reverted automatically</source>
        <extracomment>What happened to an application: the cluster has brought its previous version back.</extracomment>
        <translation>已自动还原</translation>
    </message>
    <message>
        <source>urgent rollout</source>
        <translation>加急灰度发布</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the short name of a version of a resource, such as 3f9c2ab.</extracomment>
        <translation>版本</translation>
    </message>
    <message>
        <source>secret %1</source>
        <extracomment>Among the keys that a change has changed. %1: name of a secret.</extracomment>
        <translation>密钥 %1</translation>
    </message>
    <message>
        <source>put back in service</source>
        <extracomment>What happened to a host.</extracomment>
        <translation>已恢复启用</translation>
    </message>
    <message>
        <source>taken out of service</source>
        <translation>已停用</translation>
    </message>
    <message>
        <source>after %1</source>
        <extracomment>When a proposal was rejected. Only the time of the proposal is known, which is %1.</extracomment>
        <translation>%1 之后</translation>
    </message>
    <message>
        <source>Proposed by %1 on %2</source>
        <extracomment>%1: name of a user. %2: a date and a time.</extracomment>
        <translation>由 %1 于 %2 提议</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionPair</name>
    <message>
        <source>%1: %2</source>
        <extracomment>A fact about a file or a secret, such as &quot;Line breaks: CRLF&quot;.</extracomment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>The file is empty.</source>
        <translation>文件为空。</translation>
    </message>
    <message>
        <source>%1 (added)</source>
        <extracomment>%1: path of a file in a folder.</extracomment>
        <translation>%1（已添加）</translation>
    </message>
    <message>
        <source>%1 (changed)</source>
        <translation>%1（已更改）</translation>
    </message>
    <message>
        <source>%1 (removed)</source>
        <translation>%1（已移除）</translation>
    </message>
    <message>
        <source>Patch for %1: %2</source>
        <extracomment>%1: name of a host or a label. %2: such as &quot;site.conf (changed)&quot;.</extracomment>
        <translation>用于 %1 的补丁：%2</translation>
    </message>
    <message>
        <source>The patch removes this file.</source>
        <translation>补丁会移除此文件。</translation>
    </message>
    <message>
        <source>Spelling of the patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>%1 的补丁的写法</translation>
    </message>
    <message>
        <source>Version of the secret %1</source>
        <extracomment>%1: name of a secret. A filter, such as &quot;url&quot;, escapes its value.</extracomment>
        <translation>密钥 %1 的版本</translation>
    </message>
    <message>
        <source>Filter for the secret %1</source>
        <translation>密钥 %1 的过滤器</translation>
    </message>
    <message>
        <source>Values that differ from the file</source>
        <translation>与文件不一致的值</translation>
    </message>
    <message>
        <source>Encoding of the file</source>
        <translation>文件编码</translation>
    </message>
    <message>
        <source>Line break at the end</source>
        <translation>末尾的换行符</translation>
    </message>
    <message>
        <source>Line breaks</source>
        <translation>换行符</translation>
    </message>
    <message>
        <source>Format of the file</source>
        <translation>文件格式</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>Other fields of the document</source>
        <translation>文档的其他字段</translation>
    </message>
</context>
<context>
    <name>nesoi::WelcomePage</name>
    <message>
        <source>Welcome to Nesoi</source>
        <translation>欢迎使用 Nesoi</translation>
    </message>
    <message>
        <source>Connect to any node of your cluster. The console discovers the other nodes automatically.</source>
        <translation>连接到集群的任一节点。控制台会自动发现其他节点。</translation>
    </message>
    <message>
        <source>A&amp;ddress of a node</source>
        <translation>节点地址(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>连接(&amp;C)</translation>
    </message>
    <message>
        <source>Your connections</source>
        <translation>您的连接</translation>
    </message>
    <message>
        <source>&amp;Manage connections…</source>
        <extracomment>Button: opens the list of saved connections.</extracomment>
        <translation>管理连接(&amp;M)…</translation>
    </message>
    <message>
        <source>No cluster yet?</source>
        <translation>还没有集群？</translation>
    </message>
    <message>
        <source>Command that starts a cluster</source>
        <translation>启动集群的命令</translation>
    </message>
    <message>
        <source>C&amp;opy</source>
        <extracomment>Button: copies a command to the clipboard.</extracomment>
        <translation>复制(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Import a context file…</source>
        <extracomment>Button: opens a file with the addresses, the CA and a token of a cluster.</extracomment>
        <translation>导入上下文文件(&amp;I)…</translation>
    </message>
    <message>
        <source>The console keeps trying to connect.</source>
        <translation>会自动重试。</translation>
    </message>
    <message>
        <source>&amp;Retry now</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>立即重试(&amp;R)</translation>
    </message>
    <message>
        <source>To start a node on this computer, run this command. Then connect to 127.0.0.1:%1.</source>
        <extracomment>%1 is a port.</extracomment>
        <translation>要在此计算机上启动一个节点，请运行此命令，然后连接到 127.0.0.1:%1。</translation>
    </message>
</context>
<context>
    <name>nesoi::WindowMenus</name>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <extracomment>Menu with commands that lead to other places in the program.</extracomment>
        <translation>转到(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Connections…</source>
        <translation>连接管理(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Disconnect</source>
        <translation>断开连接(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>放大(&amp;I)</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>缩小(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Normal size</source>
        <translation>正常大小(&amp;N)</translation>
    </message>
    <message>
        <source>F&amp;ind anything…</source>
        <extracomment>Opens the command palette.</extracomment>
        <translation>查找任何内容(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <extracomment>Returns to the previous place.</extracomment>
        <translation>后退(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>前进(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>键盘快捷键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;About Nesoi</source>
        <translation>关于 Nesoi(&amp;A)</translation>
    </message>
    <message>
        <source>New &amp;Window</source>
        <translation>新建窗口(&amp;W)</translation>
    </message>
    <message>
        <source>Co&amp;mpare With…</source>
        <extracomment>Compares the cluster with another one or with a file.</extracomment>
        <translation>比较(&amp;M)…</translation>
    </message>
    <message>
        <source>Cl&amp;ose Window</source>
        <translation>关闭窗口(&amp;O)</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>退出登录(&amp;G)</translation>
    </message>
    <message>
        <source>Use Another &amp;Token…</source>
        <translation>使用其他令牌(&amp;T)…</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>登录(&amp;I)…</translation>
    </message>
    <message>
        <source>Import a Context File…</source>
        <translation>导入上下文文件…</translation>
    </message>
    <message>
        <source>Undo Last Change…</source>
        <extracomment>Undoes the last change that the user has sent to the cluster.</extracomment>
        <translation>撤销上次更改(&amp;Z)…</translation>
    </message>
</context>
<context>
    <name>nesoi::WriteNotice</name>
    <message>
        <source>The node has accepted the change alone, without the leader.</source>
        <translation>节点未经领导者，独自接受了此更改。</translation>
    </message>
    <message>
        <source>A change through another node may overwrite it, so check the history later.</source>
        <translation>通过其他节点进行的更改可能会覆盖它，请稍后检查历史记录。</translation>
    </message>
    <message>
        <source>The node has accepted the change</source>
        <translation>节点已接受更改</translation>
    </message>
    <message>
        <source>Saved only on a node that is cut off</source>
        <translation>只保存在一个已失联的节点上</translation>
    </message>
</context>
</TS>
