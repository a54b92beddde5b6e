// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/signin/loginflow.h"
#include "common/text/webencoding.h"

#include <QTest>

namespace tst_loginflow
{

using namespace nesoi;
using namespace std::chrono_literals;

class LoginFlowTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void pollsMoreSlowlyUntilTheCodeExpires();
    void renewsInTimeEvenWithAWrongClock();
    void onlyARefusalEndsTheSession();
    void triesEachWayToSendTheSecretOnce();
    void aRenewalWithoutAnIdTokenIsTheLast();
    void encodingsAgreeWithQt();
};

void LoginFlowTest::pollsMoreSlowlyUntilTheCodeExpires()
{
    Login login{.issuer = "https://id/", .clientId = "n", .scope = "a b"};
    LoginFlow flow(login);
    QCOMPARE(flow.signIn({"verifier", "challenge"}).request.value().url, "https://id/.well-known/openid-configuration");
    const char *response = R"({"issuer": "https://id/", "token_endpoint": "https://id/t", "expires_in": 100,
        "device_authorization_endpoint": "https://id/d", "user_code": "C", "verification_uri": "https://id/v"})";
    QCOMPARE(flow.receive(200, response, 0).request.value().form, "scope=a%20b&client_id=n");
    QCOMPARE(flow.receive(200, response, 0).code, "C");
    const char *pending = R"({"error": "authorization_pending"})";
    QVERIFY(flow.receive(400, pending, 5).request.value().delay == 5s);
    QVERIFY(flow.receive(400, R"({"error": "slow_down"})", 10).request.value().delay == 10s);
    const LoginStep step = flow.receive(503, "\xFF", 20);
    QVERIFY(step.outage && step.request.value().delay == 15s);
    QVERIFY(flow.receive(400, pending, 100).problem.value().kind == LoginProblem::Kind::CodeExpired);
}

void LoginFlowTest::renewsInTimeEvenWithAWrongClock()
{
    const QByteArray claims = QByteArray(R"({"iat": 10000, "exp": 13600})").toBase64(QByteArray::OmitTrailingEquals);
    for (const auto &[now, due] : {std::pair(10'000, 13'300), {10'600, 13'300}, {0, 3'300}, {20'000, 20'150}}) {
        Login login{.tokenEndpoint = "https://id/t", .refreshToken = "r"};
        LoginFlow flow(login);
        QVERIFY(flow.renew().request);
        const LoginStep step = flow.receive(200, R"({"id_token": "e30.)" + claims.toStdString() + ".x\"}", now);
        QVERIFY(!step.request && !step.problem);
        QVERIFY(!login.needsRenewal(due - 1) && login.needsRenewal(due));
    }
}

void LoginFlowTest::onlyARefusalEndsTheSession()
{
    Login login{.tokenEndpoint = "https://id/t", .refreshToken = "r"};
    LoginFlow flow(login);
    QVERIFY(flow.renew().request && flow.receive(0, "Timeout", 0).problem && login.needsRenewal(0));
    const char *refusal = R"({"error": "invalid_grant"})";
    QVERIFY(flow.renew().request && flow.receive(400, refusal, 0).problem && !login.needsRenewal(0));

    login.refreshToken = "r";
    const char *ofDex = R"({"error": "invalid_request"})";
    QVERIFY(flow.renew().request && flow.receive(500, ofDex, 0).problem && login.needsRenewal(0));
    QVERIFY(flow.renew().request && flow.receive(400, ofDex, 0).problem && !login.needsRenewal(0));
}

void LoginFlowTest::triesEachWayToSendTheSecretOnce()
{
    Login login{.issuer = "https://id", .clientId = "n", .clientSecret = "a+", .secretMethod = "basic"};
    LoginFlow flow(login);
    QCOMPARE(flow.signIn({}).request.value().authorization, "");
    const char *response = R"({"issuer": "https://id", "token_endpoint": "https://id/t", "expires_in": 100,
        "device_authorization_endpoint": "https://id/d", "user_code": "C", "verification_uri": "https://id/v"})";
    QCOMPARE(flow.receive(200, response, 0).request.value().form, "scope=&client_id=n&client_secret=a%2B");
    QCOMPARE(flow.receive(200, response, 0).code, "C"); // This issuer checks the secret only at its token endpoint.
    const char *refusal = R"({"error": "invalid_client"})";
    for (const char *credentials : {"n:a%2B", "n:a+"}) {
        for (const char *body : {refusal, R"({"error": "authorization_pending"})"}) {
            const IssuerRequest request = flow.receive(400, body, 0).request.value();
            QCOMPARE(request.authorization, "Basic " + encodeBase64(credentials));
            QVERIFY(request.form.ends_with("&client_id=n"));
        }
    }
    QVERIFY(flow.receive(400, refusal, 0).problem);
}

void LoginFlowTest::aRenewalWithoutAnIdTokenIsTheLast()
{
    Login login{.tokenEndpoint = "https://id/t", .idToken = "old", .refreshToken = "r"};
    LoginFlow flow(login);
    QVERIFY(flow.renew().request);
    const LoginStep step = flow.receive(200, R"({"access_token": "a", "refresh_token": "s"})", 0);
    QVERIFY(step.problem.value().kind == LoginProblem::Kind::NoRenewal);
    QVERIFY(!login.needsRenewal(0) && login.idToken == "old");
}

void LoginFlowTest::encodingsAgreeWithQt()
{
    for (QByteArray bytes; bytes.size() <= 256; bytes += static_cast<char>(bytes.size())) {
        QVERIFY(decodeBase64(bytes.toBase64().toStdString()) == bytes.toStdString());
        QCOMPARE(encodeBase64(bytes.toStdString()), bytes.toBase64().toStdString());
        QCOMPARE(percentEncoded(bytes.toStdString()), bytes.toPercentEncoding().toStdString());
    }
    for (const char *invalid : {"YQ", "Y===", "====", "Y=Q=", "YQ==YQ==", "YWI\n", "YW-_"})
        QVERIFY2(!decodeBase64(invalid), invalid);
}

QTEST_GUILESS_MAIN(LoginFlowTest)

} // namespace tst_loginflow

#include "tst_loginflow.moc"
