// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/uri.h"

#include <QTest>
#include <QUrl>

namespace tst_schemauri
{

using nesoi::json_schema::resolveUri;

class SchemaUriTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void resolvesAsReleasedNodesDo();
    void refusesInvalidSchemesAndAuthorities();
};

/// Compat(0.5.0): Its nodes use QUrl, and the references of the schemas that they have stored must keep their targets.
void SchemaUriTest::resolvesAsReleasedNodesDo()
{
    const QByteArrayList references
        = QByteArray("g ./g g/ /g //g ?y g?y ;x g;x . ./ .. ../ ../g ../.. ../../g /./g g. .g "
                     "g.. ..g ./../g ./g/. g/./h g/../h g;x=1/../y g?y/../x a//b a%20b ä "
                     "%c3%a4 %7Ea %41 a%2fb a<b> a|b a{b} 100% urn:example:a/b "
                     "HTTP://Example.COM/A http://u:p@h:080/a http://h: http://[::1]:1/a "
                     "https://h/a/./b/../c file:///c:/a.json")
              .split(' ')
        << "a b.json";
    for (const char *base : {"nesoi://schema/", "http://a/b/c/d;p?q", "https://example.com/a/b/shop.json"}) {
        for (const QByteArray &reference : references) {
            if (reference.startsWith("../") && QByteArray(base).startsWith("nesoi"))
                continue; // Qt 6.4 keeps a ".." above the root, unlike RFC 3986.
            const QUrl expected = QUrl(QString::fromUtf8(base)).resolved(QUrl(QString::fromUtf8(reference)));
            QCOMPARE(QByteArray::fromStdString(resolveUri(base, reference.toStdString()).value_or("")),
                     expected.toEncoded());
        }
    }
}

void SchemaUriTest::refusesInvalidSchemesAndAuthorities()
{
    for (const char *reference :
         {":a", "1a:b", "a b:c", "http://a b/", "http://h:x/", "http://h:70000/", "http://[::1/"}) {
        QVERIFY2(!resolveUri("nesoi://schema/", reference), reference);
        QVERIFY2(!QUrl(QString::fromUtf8(reference)).isValid(), reference);
    }
}

QTEST_GUILESS_MAIN(SchemaUriTest)

} // namespace tst_schemauri

#include "tst_schemauri.moc"
