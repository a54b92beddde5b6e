// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/tlsserver.h"

#include "http/textfile.h"

#include <QByteArrayList>

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>

#include <ctime>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

/// Returns why the last call of OpenSSL failed.
QString reason()
{
    const unsigned long error = ERR_peek_last_error();
    const char *text = ERR_reason_error_string(error);
    ERR_clear_error();
    return text ? QString::fromLatin1(text) : u"unknown error"_s;
}

/// Refuses keys with a password, because a daemon cannot ask for it.
int noPassword(char * /*buffer*/, int /*size*/, int /*isWriting*/, void * /*data*/)
{
    return 0;
}

/// Uses the first certificate of a PEM text, and all others as its chain.
bool useCertificates(SSL_CTX *tls, BIO *pem)
{
    using Certificate = std::unique_ptr<X509, decltype(&X509_free)>;
    const Certificate own(PEM_read_bio_X509_AUX(pem, nullptr, noPassword, nullptr), X509_free);
    if (!own || SSL_CTX_use_certificate(tls, own.get()) != 1)
        return false;
    while (const Certificate issuer{PEM_read_bio_X509(pem, nullptr, noPassword, nullptr), X509_free}) {
        if (SSL_CTX_ctrl(tls, SSL_CTRL_CHAIN_CERT, 1, issuer.get()) != 1) // SSL_CTX_add1_chain_cert() without its cast
            return false;
    }
    return ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE; // The end of the text
}

bool usePrivateKey(SSL_CTX *tls, BIO *pem)
{
    const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
        PEM_read_bio_PrivateKey(pem, nullptr, noPassword, nullptr), EVP_PKEY_free);
    // SSL_CTX_use_PrivateKey() compares a key only with a certificate of the same type, such as RSA.
    return key && X509_check_private_key(SSL_CTX_get0_certificate(tls), key.get()) == 1
        && SSL_CTX_use_PrivateKey(tls, key.get()) == 1;
}

/// Passes the text of a PEM file to a function. Returns why this failed.
std::optional<QString> loadPemFile(SSL_CTX *tls, const QString &file, bool (*use)(SSL_CTX *, BIO *))
{
    const auto saved = readTextFile(file);
    if (!saved)
        return saved.error();
    QByteArray text;
    for (const QByteArray &line : saved->split('\n')) {
        if (!line.trimmed().isEmpty()) // OpenSSL skips an indented certificate, and refuses one with an empty line.
            text += line.trimmed() + '\n';
    }
    const std::unique_ptr<BIO, decltype(&BIO_free)> pem(
        BIO_new_mem_buf(text.constData(), static_cast<int>(text.size())), BIO_free);
    if (!pem || !use(tls, pem.get()))
        return reason();
    ERR_clear_error();
    return std::nullopt;
}

/// Chooses HTTP/1.1 if the client offers protocols (RFC 7301).
int chooseProtocol(SSL * /*session*/, const unsigned char **chosen, unsigned char *length, const unsigned char *offered,
                   unsigned int offeredLength, void * /*data*/)
{
    static constexpr unsigned char http11[] = "\x08http/1.1";
    unsigned char *match = nullptr;
    const int result = SSL_select_next_proto(&match, length, http11, sizeof http11 - 1, offered, offeredLength);
    *chosen = match;
    return result == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

} // namespace

void TlsDeleter::operator()(ssl_ctx_st *context) const
{
    SSL_CTX_free(context);
}

void TlsDeleter::operator()(ssl_st *session) const
{
    SSL_free(session);
}

std::optional<QString> TlsServer::load(const QString &certificateFile, const QString &keyFile)
{
    std::unique_ptr<SSL_CTX, TlsDeleter> context(SSL_CTX_new(TLS_server_method()));
    SSL_CTX *const tls = context.get();
    SSL_CTX_set_min_proto_version(tls, TLS1_2_VERSION);
    SSL_CTX_set_cipher_list(tls, "ECDHE+AESGCM:ECDHE+CHACHA20"); // For TLS 1.2, which also has weaker ones.
    // Many clients close a connection without the closing message of TLS. HTTP says itself where a message ends.
    SSL_CTX_set_options(tls, SSL_OP_NO_RENEGOTIATION | SSL_OP_IGNORE_UNEXPECTED_EOF | SSL_OP_CIPHER_SERVER_PREFERENCE);
    SSL_CTX_set_mode(tls,
                     SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER | SSL_MODE_RELEASE_BUFFERS);
    SSL_CTX_set_session_cache_mode(tls, SSL_SESS_CACHE_OFF); // Clients keep their sessions themselves, as tickets.
    SSL_CTX_set_alpn_select_cb(tls, chooseProtocol, nullptr);

    if (const auto fault = loadPemFile(tls, certificateFile, useCertificates))
        return u"Cannot use the certificate in %1 (%2). It must be a PEM file that this user may read."_s.arg(
            certificateFile, *fault);
    if (const auto fault = loadPemFile(tls, keyFile, usePrivateKey))
        return u"Cannot use the private key in %1 (%2). It must be a PEM file without a password, and belong to %3."_s
            .arg(keyFile, *fault, certificateFile);
    const std::lock_guard lock(m_mutex);
    m_context = std::move(context); // Open connections keep theirs.
    return std::nullopt;
}

bool TlsServer::isFromSetup(const X509 *certificate)
{
    const X509_NAME *subject = X509_get_subject_name(certificate);
    const int index = X509_NAME_get_index_by_NID(subject, NID_commonName, -1);
    if (index < 0)
        return false;
    const ASN1_STRING *name = X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, index));
    return QByteArrayView(ASN1_STRING_get0_data(name), ASN1_STRING_length(name)) == QByteArrayView(nameFromSetup);
}

int TlsServer::lifetimeDays(const X509 *certificate)
{
    int days = 0;
    ASN1_TIME_diff(&days, nullptr, X509_get0_notBefore(certificate), X509_get0_notAfter(certificate));
    return days;
}

bool TlsServer::isLoaded() const
{
    const std::lock_guard lock(m_mutex);
    return m_context != nullptr;
}

std::optional<TlsServer::Validity> TlsServer::validity() const
{
    const std::lock_guard lock(m_mutex);
    const X509 *certificate = m_context ? SSL_CTX_get0_certificate(m_context.get()) : nullptr;
    if (!certificate)
        return std::nullopt;
    const auto toMicroseconds = [](const ASN1_TIME *time) {
        std::tm parts{};
        return ASN1_TIME_to_tm(time, &parts) == 1 ? qint64(timegm(&parts)) * 1'000'000 : 0;
    };
    return Validity{toMicroseconds(X509_get0_notBefore(certificate)), toMicroseconds(X509_get0_notAfter(certificate)),
                    isFromSetup(certificate) && lifetimeDays(certificate) != shortLifetimeDays};
}

TlsSession TlsServer::accept(int descriptor) const
{
    const std::lock_guard lock(m_mutex);
    if (!m_context)
        return {};
    TlsSession session(SSL_new(m_context.get()));
    Q_CHECK_PTR(session);
    SSL_set_fd(session.get(), descriptor);
    SSL_set_accept_state(session.get());
    return session;
}

} // namespace nesoi
