// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "setup/authority.h"

#include "endpoint.h"
#include "http/tlsserver.h"

#include <QHostAddress>
#include <QRandomGenerator>
#include <QtEndian>

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <ctime>
#include <memory>
#include <utility>
#include <vector>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

using OwnedBio = std::unique_ptr<BIO, decltype(&BIO_free)>;
using OwnedKey = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using OwnedCertificate = std::unique_ptr<X509, decltype(&X509_free)>;
using ValuesByNid = std::vector<std::pair<int, QByteArray>>;

constexpr int authorityDays = 3653;

/// Returns the first block of a kind, or null. It never asks for a password.
template <typename Object>
Object *readPemBlock(const QByteArray &text, Object *(*read)(BIO *, Object **, pem_password_cb *, void *))
{
    const OwnedBio bio(BIO_new_mem_buf(text.constData(), static_cast<int>(text.size())), BIO_free);
    char password = '\0';
    return read(bio.get(), nullptr, nullptr, &password);
}

OwnedKey readPemKey(const QByteArray &text)
{
    return {readPemBlock(text, PEM_read_bio_PrivateKey), EVP_PKEY_free};
}

OwnedCertificate readPemCertificate(const QByteArray &text)
{
    return {readPemBlock(text, PEM_read_bio_X509), X509_free};
}

/// Returns an empty text after a failure.
template <typename Write, typename... Arguments>
QByteArray printPemBlock(Write write, Arguments... arguments)
{
    const OwnedBio bio(BIO_new(BIO_s_mem()), BIO_free);
    if (write(bio.get(), arguments...) != 1)
        return {};
    QByteArray text(static_cast<qsizetype>(BIO_ctrl_pending(bio.get())), '\0');
    BIO_read(bio.get(), text.data(), static_cast<int>(text.size()));
    return text;
}

QByteArray printPemKey(const OwnedKey &key)
{
    return key ? printPemBlock(PEM_write_bio_PrivateKey, key.get(), nullptr, nullptr, 0, nullptr, nullptr)
               : QByteArray();
}

/// Returns a certificate without an issuer and without times, or null.
OwnedCertificate draftCertificate(const OwnedKey &key, const QByteArray &commonName)
{
    OwnedCertificate draft(X509_new(), X509_free);
    const std::vector<unsigned char> name(commonName.begin(), commonName.end());
    const std::unique_ptr<X509_NAME, decltype(&X509_NAME_free)> subject(X509_NAME_new(), X509_NAME_free);
    const quint64 serial = QRandomGenerator::system()->generate64() | 1U;
    if (!key || !draft || !subject || X509_set_version(draft.get(), X509_VERSION_3) != 1
        || ASN1_INTEGER_set_uint64(X509_get_serialNumber(draft.get()), serial) != 1
        || X509_set_pubkey(draft.get(), key.get()) != 1
        || X509_NAME_add_entry_by_NID(subject.get(), NID_commonName, MBSTRING_ASC, name.data(),
                                      static_cast<int>(name.size()), -1, 0)
            != 1
        || X509_set_subject_name(draft.get(), subject.get()) != 1)
        draft.reset();
    return draft;
}

/// Returns an empty text after a failure. Strict clients, such as Python 3.13, need the identifiers of the keys.
QByteArray signCertificate(X509 *draft, X509 *issuer, const OwnedKey &issuerKey, ValuesByNid extensions)
{
    extensions.emplace_back(NID_subject_key_identifier, "hash");
    if (draft != issuer)
        extensions.emplace_back(NID_authority_key_identifier, "keyid,issuer");
    X509V3_CTX context{};
    X509V3_set_ctx(&context, issuer, draft, nullptr, nullptr, 0);
    const auto addExtension = [&](const auto &wanted) {
        const std::unique_ptr<X509_EXTENSION, decltype(&X509_EXTENSION_free)> extension(
            X509V3_EXT_nconf_nid(nullptr, &context, wanted.first, wanted.second.constData()), X509_EXTENSION_free);
        return extension && X509_add_ext(draft, extension.get(), -1) == 1;
    };
    const bool isSigned = X509_set_issuer_name(draft, X509_get_subject_name(issuer)) == 1
        && std::ranges::all_of(extensions, addExtension) && X509_sign(draft, issuerKey.get(), nullptr) > 0;
    return isSigned ? printPemBlock(PEM_write_bio_X509, draft) : QByteArray();
}

} // namespace

Result<Authority, QString> Authority::create()
{
    const QByteArray keyText = newPrivateKey();
    const OwnedKey ownKey = readPemKey(keyText);
    // While a CA is being replaced, clients trust two, and tell them apart by their names.
    const QByteArray name = "Nesoi CA " + QByteArray::number(QRandomGenerator::system()->generate(), 16);
    const OwnedCertificate draft = draftCertificate(ownKey, name);
    if (!draft)
        return u"OpenSSL cannot create a P-256 key"_s;
    X509_time_adj_ex(X509_getm_notBefore(draft.get()), -1, 0, nullptr); // The clock of a client may be behind.
    X509_time_adj_ex(X509_getm_notAfter(draft.get()), authorityDays, 0, nullptr);
    return parse(keyText
                 + signCertificate(draft.get(), draft.get(), ownKey,
                                   {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
                                    {NID_key_usage, "critical,keyCertSign,cRLSign"}}));
}

Result<Authority, QString> Authority::parse(const QByteArray &text)
{
    const OwnedCertificate own = readPemCertificate(text);
    const OwnedKey ownKey = readPemKey(text);
    std::tm end{};
    if (!own || !ownKey || X509_check_private_key(own.get(), ownKey.get()) != 1 || X509_check_ca(own.get()) == 0
        || X509_verify(own.get(), ownKey.get()) != 1 || ASN1_TIME_to_tm(X509_get0_notAfter(own.get()), &end) != 1)
        return u"the certificate of the CA or its key is missing or damaged"_s;
    const QDateTime expiry = QDateTime::fromSecsSinceEpoch(timegm(&end)).toUTC();
    if (expiry <= QDateTime::currentDateTimeUtc())
        return u"its CA has expired and must be replaced, unless the clock of this machine is wrong"_s;
    return Authority{printPemBlock(PEM_write_bio_X509, own.get()), printPemKey(ownKey), expiry};
}

std::optional<Authority::Issued> Authority::issue(const QByteArray &nodeKey, const QStringList &hosts,
                                                  bool isShort) const
{
    const OwnedCertificate issuer = readPemCertificate(certificate);
    const OwnedCertificate draft = draftCertificate(readPemKey(nodeKey), TlsServer::nameFromSetup);
    if (!draft || X509_set1_notBefore(draft.get(), X509_get0_notBefore(issuer.get())) != 1
        || X509_set1_notAfter(draft.get(), X509_get0_notAfter(issuer.get())) != 1)
        return std::nullopt;
    QDateTime end = expires;
    if (isShort) {
        const QDateTime start = QDateTime::currentDateTimeUtc().addDays(-1);
        end = std::min(end, start.addDays(TlsServer::shortLifetimeDays));
        if (!ASN1_TIME_set(X509_getm_notBefore(draft.get()), start.toSecsSinceEpoch())
            || !ASN1_TIME_set(X509_getm_notAfter(draft.get()), end.toSecsSinceEpoch()))
            return std::nullopt;
    }
    QStringList names;
    for (const QString &host : hosts)
        names << (parseAddress(host).isNull() ? u"DNS:"_s : u"IP:"_s) + host;
    const QByteArray text = signCertificate(draft.get(), issuer.get(), readPemKey(key),
                                            {{NID_basic_constraints, "critical,CA:FALSE"},
                                             {NID_key_usage, "critical,digitalSignature"},
                                             {NID_ext_key_usage, "serverAuth"},
                                             {NID_subject_alt_name, names.join(u',').toLatin1()}});
    return text.isEmpty() ? std::nullopt : std::optional(Issued{text, end});
}

QByteArray newPrivateKey()
{
    return printPemKey({EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"), EVP_PKEY_free});
}

bool isCertificateFromSetup(const QByteArray &certificate)
{
    const OwnedCertificate parsed = readPemCertificate(certificate);
    return parsed && TlsServer::isFromSetup(parsed.get());
}

bool isShortCertificate(const QByteArray &certificate)
{
    const OwnedCertificate parsed = readPemCertificate(certificate);
    return parsed && TlsServer::lifetimeDays(parsed.get()) <= TlsServer::shortLifetimeDays;
}

QStringList hostsOfCertificate(const QByteArray &certificate)
{
    const OwnedCertificate parsed = readPemCertificate(certificate);
    if (!parsed)
        return {};
    const std::unique_ptr<GENERAL_NAMES, decltype(&GENERAL_NAMES_free)> names(
        static_cast<GENERAL_NAMES *>(X509_get_ext_d2i(parsed.get(), NID_subject_alt_name, nullptr, nullptr)),
        GENERAL_NAMES_free);
    QStringList hosts;
    for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
        int type = 0;
        const void *value = GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names.get(), i), &type);
        if (type != GEN_DNS && type != GEN_IPADD)
            continue;
        const unsigned char *bytes = ASN1_STRING_get0_data(static_cast<const ASN1_STRING *>(value));
        const int size = ASN1_STRING_length(static_cast<const ASN1_STRING *>(value));
        if (type == GEN_DNS)
            hosts << QString::fromLatin1(QByteArrayView(bytes, size));
        else if (size == 4)
            hosts << QHostAddress(qFromBigEndian<quint32>(bytes)).toString();
        else if (size == 16)
            hosts << QHostAddress(bytes).toString();
    }
    return hosts;
}

} // namespace nesoi
