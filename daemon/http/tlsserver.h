// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QString>

#include <memory>
#include <mutex>
#include <optional>

struct ssl_ctx_st;
struct ssl_st;
struct x509_st;

namespace nesoi
{

struct TlsDeleter {
    void operator()(ssl_ctx_st *context) const;
    void operator()(ssl_st *session) const;
};
using TlsSession = std::unique_ptr<ssl_st, TlsDeleter>;

/// The server's side of TLS: the certificate, its key and the settings. All functions can be called from any thread.
class TlsServer
{
public:
    /// The common name of the certificates that --init and --join issue.
    static constexpr const char *nameFromSetup = "Node of a Nesoi CA";
    /// The lifetime with --short-certificate, unless the CA ends earlier. Apple's systems accept up to 825 days.
    static constexpr int shortLifetimeDays = 824;
    [[nodiscard]] static bool isFromSetup(const x509_st *certificate);
    [[nodiscard]] static int lifetimeDays(const x509_st *certificate);

    /// Reads the certificate with its chain and the private key, both PEM. New connections use them from now on. If
    /// something is wrong, nothing changes. The error is one sentence that says what to do.
    [[nodiscard]] std::optional<QString> load(const QString &certificateFile, const QString &keyFile);

    [[nodiscard]] bool isLoaded() const;

    /// In microseconds since 1970.
    struct Validity {
        qint64 from = 0;
        qint64 until = 0;
        bool endsWithAuthority = false; ///< Then all clients need a new CA.
    };
    /// Returns when the certificate is valid, or nothing if there is none.
    [[nodiscard]] std::optional<Validity> validity() const;
    /// Returns the TLS session for a new connection; null if load() has not been called yet: the node uses plain HTTP.
    [[nodiscard]] TlsSession accept(int descriptor) const;

private:
    mutable std::mutex m_mutex;
    std::unique_ptr<ssl_ctx_st, TlsDeleter> m_context;
};

} // namespace nesoi
