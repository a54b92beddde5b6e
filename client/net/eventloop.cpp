// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/eventloop.h"
#include "base/proxy.h"
#include "base/uploadfile.h"
#include "common/api/problems/origin.h"

#include <sys/signalfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <random>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

constexpr std::chrono::milliseconds connectTime = 3s;
/// libcurl's limit for connecting includes the look-up, and the system waits 5 s for each DNS server that is silent.
constexpr std::chrono::milliseconds connectTimeAfterSlowLookup = 15s;
bool hasSlowDns = false; ///< A look-up of this process has timed out.

/// error: from libcurl, which has only one code for all these causes.
const char *adviceOnCertificate(const std::string &error, bool isIssuer)
{
    const auto says = [&error](const char *words) { return error.contains(words); };
    if (says("has expired") || says("not yet valid"))
        return "; renew the certificate or that of its CA, or correct the clock of this machine";
    if (says("subject name"))
        return "; use a name or an address that the certificate contains";
    return isIssuer ? "; use --issuer-ca if you trust this issuer" : "; use --ca if you trust this node";
}

} // namespace

Clock::duration randomDelay(Clock::duration max)
{
    static std::minstd_rand generator(std::random_device{}());
    return Clock::duration(std::uniform_int_distribution<Clock::rep>(0, max.count())(generator));
}

sigset_t signalSet(const std::vector<int> &signals)
{
    sigset_t set;
    sigemptyset(&set);
    for (const int signal : signals)
        sigaddset(&set, signal);
    return set;
}

HttpResponse HttpResponse::asForeign() const
{
    HttpResponse failure;
    failure.isForeign = true;
    failure.foreignStatus = status;
    failure.localAddress = localAddress;
    failure.isRepeated = isRepeated;
    failure.wasSent = status < 300 || status >= 500; // Otherwise the request was redirected or refused.
    if (status == 401 || (status >= 502 && status <= 504))
        failure.status = status;
    failure.error = "The response with HTTP status " + std::to_string(status) + " is not from a Nesoi node";
    return failure;
}

EventLoop::EventLoop()
    : m_transfers(curl_multi_init())
{
}

EventLoop::~EventLoop()
{
    m_keptConnections.reset();
    curl_multi_cleanup(m_transfers);
    if (m_signals >= 0)
        close(m_signals);
}

void EventLoop::handleSignals(const sigset_t &signals, SignalHandler handler)
{
    sigprocmask(SIG_BLOCK, &signals, nullptr);
    m_signals = signalfd(m_signals, &signals, SFD_CLOEXEC | SFD_NONBLOCK);
    m_signalHandler = std::move(handler);
}

void EventLoop::processEvents()
{
    std::chrono::milliseconds wait = 1min;
    if (const Timer *timer = nextTimer())
        wait = std::clamp(std::chrono::ceil<std::chrono::milliseconds>(*timer->m_due - Clock::now()), 0ms, wait);
    curl_waitfd signals{m_signals, CURL_WAIT_POLLIN, 0};
    curl_multi_poll(m_transfers, &signals, m_signals >= 0 ? 1 : 0, static_cast<int>(wait.count()), nullptr);

    finishTransfers();
    readSignals();
    if (Timer *timer = nextTimer(); timer != nullptr && *timer->m_due <= Clock::now()) {
        timer->stop();
        timer->m_function();
    }
}

std::shared_ptr<CURLSH> EventLoop::connectionsTo(const std::string &node)
{
    std::shared_ptr<CURLSH> pool = m_connections[node].lock();
    if (!pool) {
        pool.reset(curl_share_init(), curl_share_cleanup);
        curl_share_setopt(pool.get(), CURLSHOPT_SHARE, CURL_LOCK_DATA_CONNECT);
        curl_share_setopt(pool.get(), CURLSHOPT_SHARE, CURL_LOCK_DATA_DNS); // Nodes can have the same name.
        m_connections[node] = pool;
    }
    return pool;
}

Timer *EventLoop::nextTimer() const
{
    Timer *next = nullptr;
    for (Timer *timer : m_timers) {
        if (timer->isActive() && (next == nullptr || *timer->m_due < *next->m_due))
            next = timer;
    }
    return next;
}

void EventLoop::finishTransfers()
{
    int count = 0;
    curl_multi_perform(m_transfers, &count);
    while (const CURLMsg *message = curl_multi_info_read(m_transfers, &count)) {
        HttpTransfer *transfer = nullptr;
        curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, &transfer);
        transfer->finish(message->data.result);
    }
}

void EventLoop::readSignals()
{
    signalfd_siginfo signal{};
    while (m_signals >= 0 && read(m_signals, &signal, sizeof signal) == sizeof signal)
        m_signalHandler(signal);
}

Timer::Timer(EventLoop &loop, std::function<void()> function)
    : m_loop(loop)
    , m_function(std::move(function))
{
    m_loop.m_timers.push_back(this);
}

Timer::~Timer()
{
    std::erase(m_loop.m_timers, this);
}

HttpTransfer::HttpTransfer(EventLoop &loop)
    : m_loop(loop)
    , m_timeout(loop, [this] { finish(CURLE_OPERATION_TIMEDOUT); })
{
}

HttpTransfer::~HttpTransfer()
{
    cancel();
}

void HttpTransfer::send(HttpRequest request, Done done)
{
    cancel();
    m_request = std::move(request);
    m_response = {};
    m_done = std::move(done);
    m_uploadOffset = 0;
    m_sent = 0;
    m_received = 0;
    m_attempts = 0;
    m_isOriginChecked = false;
    m_allowsSlowLookup = hasSlowDns && m_request.addresses.empty();
    if (m_request.progressRestartsTimeout || m_request.mustNotBeLate)
        m_timeout.start(m_request.timeout);
    m_handle = curl_easy_init();
    m_connections = m_loop.connectionsTo(m_request.node);
    setOptions();
    curl_multi_add_handle(m_loop.m_transfers, m_handle);
}

void HttpTransfer::cancel()
{
    if (m_handle == nullptr)
        return;
    curl_easy_setopt(m_handle, CURLOPT_NOPROGRESS, 1L);
    m_timeout.stop();
    m_loop.m_resetsConnections = m_request.mustNotBeLate;
    curl_multi_remove_handle(m_loop.m_transfers, m_handle); // Closes the connection unless the response is complete.
    m_loop.m_resetsConnections = false;
    curl_easy_cleanup(std::exchange(m_handle, nullptr));
    curl_slist_free_all(std::exchange(m_fields, nullptr));
    curl_slist_free_all(std::exchange(m_addresses, nullptr));
    m_connections.reset();
}

/// libcurl calls this to close a connection, which may have outlived the transfer that has opened it.
int HttpTransfer::closeSocket(void *loop, curl_socket_t socket)
{
    if (static_cast<const EventLoop *>(loop)->m_resetsConnections) {
        const linger reset{.l_onoff = 1, .l_linger = 0};
        setsockopt(socket, SOL_SOCKET, SO_LINGER, &reset, sizeof reset);
    }
    return close(socket);
}

/// libcurl calls this each time that it is about to send the request.
int HttpTransfer::noteAttempt(void *transfer, char *, char *, int, int)
{
    auto *self = static_cast<HttpTransfer *>(transfer);
    self->m_response.isRepeated = ++self->m_attempts > 1;
    return CURL_PREREQFUNC_OK;
}

void HttpTransfer::setOptions()
{
    m_errorDetails.front() = '\0';
    curl_easy_setopt(m_handle, CURLOPT_PRIVATE, this);
    curl_easy_setopt(m_handle, CURLOPT_SHARE, m_connections.get());
    curl_easy_setopt(m_handle, CURLOPT_ERRORBUFFER, m_errorDetails.data());
    curl_easy_setopt(m_handle, CURLOPT_CLOSESOCKETFUNCTION, &HttpTransfer::closeSocket);
    curl_easy_setopt(m_handle, CURLOPT_CLOSESOCKETDATA, &m_loop);
    curl_easy_setopt(m_handle, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(m_handle, CURLOPT_QUICK_EXIT, 1L); // A cancelled request does not wait for a DNS server.
    curl_easy_setopt(m_handle, CURLOPT_PROTOCOLS_STR, "http,https");
    curl_easy_setopt(m_handle, CURLOPT_HTTP_VERSION, CURL_HTTP_VERSION_1_1);
    curl_easy_setopt(m_handle, CURLOPT_USERAGENT, "nesoi/" NESOI_VERSION);
    curl_easy_setopt(m_handle, CURLOPT_PATH_AS_IS, 1L);
    curl_easy_setopt(m_handle, CURLOPT_URL, m_request.url.c_str());
    curl_easy_setopt(m_handle, CURLOPT_CUSTOMREQUEST, m_request.method.c_str());
    if (!m_timeout.isActive())
        curl_easy_setopt(m_handle, CURLOPT_TIMEOUT_MS, static_cast<long>(m_request.timeout.count()));
    curl_easy_setopt(m_handle, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt(m_handle, CURLOPT_XFERINFOFUNCTION, &HttpTransfer::noteProgress);
    curl_easy_setopt(m_handle, CURLOPT_XFERINFODATA, this);
    const auto connectLimit
        = std::min(m_request.timeout, m_allowsSlowLookup ? connectTimeAfterSlowLookup : connectTime);
    curl_easy_setopt(m_handle, CURLOPT_CONNECTTIMEOUT_MS, static_cast<long>(connectLimit.count()));
    curl_easy_setopt(m_handle, CURLOPT_PREREQFUNCTION, &HttpTransfer::noteAttempt);
    curl_easy_setopt(m_handle, CURLOPT_PREREQDATA, this);
    if (!m_request.addresses.empty()) {
        m_addresses = curl_slist_append(nullptr, (hostAndPortOf(m_request.url) + ':' + m_request.addresses).c_str());
        curl_easy_setopt(m_handle, CURLOPT_RESOLVE, m_addresses);
    }
    curl_easy_setopt(m_handle, CURLOPT_WRITEFUNCTION, &HttpTransfer::receive);
    curl_easy_setopt(m_handle, CURLOPT_WRITEDATA, this);
    if (m_request.certificates) {
        std::string pem = *m_request.certificates + '\n'; // Newer releases of libcurl do not store an empty text.
        curl_blob text{pem.data(), pem.size(), CURL_BLOB_COPY};
        curl_easy_setopt(m_handle, CURLOPT_CAINFO_BLOB, &text);
        curl_easy_setopt(m_handle, CURLOPT_CAINFO, nullptr);
        curl_easy_setopt(m_handle, CURLOPT_CAPATH, nullptr);
    }
    if (isLocalUrl(m_request.url))
        curl_easy_setopt(m_handle, CURLOPT_NOPROXY, "*");

    setBodyOptions();
    for (const std::string &field : m_request.fields)
        m_fields = curl_slist_append(m_fields, field.c_str());
    curl_easy_setopt(m_handle, CURLOPT_HTTPHEADER, m_fields);

    if (m_request.isCheck()) {
        curl_easy_setopt(m_handle, CURLOPT_SSL_VERIFYPEER, 0L);
        curl_easy_setopt(m_handle, CURLOPT_SSL_VERIFYHOST, 0L);
        curl_easy_setopt(m_handle, CURLOPT_FRESH_CONNECT, 1L);
        curl_easy_setopt(m_handle, CURLOPT_FORBID_REUSE, 1L);
        curl_easy_setopt(m_handle, CURLOPT_NOPROXY, "*");
    }
    if (m_request.purpose == HttpRequest::Purpose::Connect)
        curl_easy_setopt(m_handle, CURLOPT_CONNECT_ONLY, 1L);
}

void HttpTransfer::setBodyOptions()
{
    if (m_request.file != nullptr) {
        curl_easy_setopt(m_handle, CURLOPT_POST, 1L);
        curl_easy_setopt(m_handle, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(m_request.file->size()));
        curl_easy_setopt(m_handle, CURLOPT_READFUNCTION, &HttpTransfer::readUpload);
        curl_easy_setopt(m_handle, CURLOPT_READDATA, this);
        curl_easy_setopt(m_handle, CURLOPT_SEEKFUNCTION, &HttpTransfer::seekUpload);
        curl_easy_setopt(m_handle, CURLOPT_SEEKDATA, this);
    } else if (!m_request.body.empty() || m_request.method == "PUT" || m_request.method == "POST") {
        curl_easy_setopt(m_handle, CURLOPT_POSTFIELDS, m_request.body.data());
        curl_easy_setopt(m_handle, CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(m_request.body.size()));
    } else {
        return;
    }
    m_fields = curl_slist_append(m_fields, ("Content-Type: " + m_request.contentType).c_str());
}

/// libcurl calls this for each part of the file that it sends.
std::size_t HttpTransfer::readUpload(char *buffer, std::size_t size, std::size_t count, void *transfer)
{
    auto *self = static_cast<HttpTransfer *>(transfer);
    const std::optional<std::size_t> bytes = self->m_request.file->read(self->m_uploadOffset, {buffer, size * count});
    self->m_uploadOffset += bytes.value_or(0);
    self->m_response.hasUnreadableFile = !bytes;
    return bytes.value_or(CURL_READFUNC_ABORT);
}

/// libcurl calls this if it sends the file again.
int HttpTransfer::seekUpload(void *transfer, curl_off_t offset, int origin)
{
    static_cast<HttpTransfer *>(transfer)->m_uploadOffset = static_cast<std::uint64_t>(offset);
    return origin == SEEK_SET ? CURL_SEEKFUNC_OK : CURL_SEEKFUNC_FAIL;
}

/// libcurl calls this often, also if the numbers of bytes have not changed.
int HttpTransfer::noteProgress(void *transfer, curl_off_t, curl_off_t received, curl_off_t, curl_off_t sent)
{
    auto *self = static_cast<HttpTransfer *>(transfer);
    const bool hasSent = sent != std::exchange(self->m_sent, sent);
    const bool hasReceived = received != std::exchange(self->m_received, received);
    if (hasSent && self->m_request.sent)
        self->m_request.sent(static_cast<std::uint64_t>(sent));
    if ((hasSent || hasReceived) && self->m_request.progressRestartsTimeout)
        self->m_timeout.start(self->m_request.timeout);
    return 0;
}

/// libcurl calls this with each part of the body. Returning less than it has received ends the transfer.
std::size_t HttpTransfer::receive(const char *data, std::size_t size, std::size_t count, void *transfer)
{
    auto *self = static_cast<HttpTransfer *>(transfer);
    HttpResponse &response = self->m_response;
    const std::size_t bytes = size * count;
    if (self->m_request.isCheck())
        return bytes;
    if (bytes > self->m_request.maxResponse - response.body.size())
        return 0;
    response.body.append(data, bytes);
    self->readHead();
    if (response.status / 100 == 2)
        self->checkOrigin();
    if (response.isForeign)
        return 0;
    if (self->m_request.needsCurrentData && response.isStale && response.status / 100 == 2) {
        response.body.clear();
    } else if (self->m_request.consume && response.status / 100 == 2 && !self->m_request.consume(response)) {
        if (response.error.empty())
            response.error = "The response is not valid";
        return 0;
    }
    if (self->m_request.progressRestartsTimeout) // consume() may have waited for the reader of a pipe.
        self->m_timeout.start(self->m_request.timeout);
    return bytes;
}

std::string HttpTransfer::field(const char *name) const
{
    curl_header *header = nullptr;
    return curl_easy_header(m_handle, name, 0, CURLH_HEADER, -1, &header) == CURLHE_OK ? header->value : "";
}

/// Sets HttpResponse::isForeign, unless this has been done. It must happen before any part of the body is consumed.
void HttpTransfer::checkOrigin()
{
    if (m_request.purpose != HttpRequest::Purpose::Data || std::exchange(m_isOriginChecked, true))
        return;
    if (m_response.status == 204 && m_request.method != "GET") // NodeRequest decides, with a second request.
        return;
    m_response.isForeign
        = !isFromNode({.status = m_response.status,
                       .contentType = m_response.contentType,
                       .cacheControl = m_response.cacheControl,
                       .entityTag = m_response.etag,
                       .hasUsersText = !field("Nesoi-Format").empty() || !m_response.secretVersion.empty(),
                       .body = m_response.body});
}

bool HttpTransfer::hasLookupTimedOut() const
{
    return std::string_view(m_errorDetails.data()).starts_with("Resolving timed out");
}

/// Copies the status and the fields to the response, unless this has been done.
void HttpTransfer::readHead()
{
    if (m_response.status != 0)
        return;
    curl_easy_getinfo(m_handle, CURLINFO_RESPONSE_CODE, &m_response.status);
    m_response.contentType = field("Content-Type");
    m_response.etag = field("ETag");
    m_response.cacheControl = field("Cache-Control");
    m_response.date = field("Date");
    m_response.warnings = WarningHeaders{field("Nesoi-Warning"), field("Nesoi-Warning-Fields")}.parse();
    m_response.copies = field("Nesoi-Copies");
    m_response.updatedAt = field("Nesoi-Updated-At");
    m_response.allowsKeepAlives = field("Preference-Applied") == "keep-alive";
    m_response.rolloutTag = field("Nesoi-Rollout-Tag");
    m_response.asksForTurns = field("Nesoi-Take-Turns") == "true";
    m_response.hasRestartBudget = field("Nesoi-Restart-Budget") == "true";
    m_response.isOutOfService = field("Nesoi-Out-Of-Service") == "true";
    m_response.hasFloor = field("Nesoi-Floor") == "true";
    m_response.recoveredAt = field("Nesoi-Recovered-At");
    m_response.secretVersion = field("Nesoi-Secret-Version");
    m_response.isCutOff = field("Nesoi-Cut-Off") == "true";
    m_response.isStale = field("Nesoi-Stale") == "true";
    m_response.lacksHistory = field("Nesoi-History") == "incomplete";
    m_response.isDecidedAlone = field("Nesoi-Decided-By") == "node";
}

void HttpTransfer::finish(CURLcode result)
{
    if (hasLookupTimedOut() && !m_allowsSlowLookup && !m_request.isCheck() && m_request.timeout > connectTime) {
        hasSlowDns = true;
        HttpRequest request = m_request;
        request.addresses.clear();
        send(std::move(request), std::exchange(m_done, {}));
        return;
    }
    if (result == CURLE_OK) {
        readHead();
        checkOrigin();
    } else if (!m_response.isForeign) {
        m_response.status = 0;
    }
    HttpResponse response = std::move(m_response);
    const char *address = nullptr;
    curl_easy_getinfo(m_handle, CURLINFO_LOCAL_IP, &address);
    response.localAddress = address != nullptr ? address : "";
    response.wasSent = m_attempts > 0;

    const bool isIssuer = m_request.purpose == HttpRequest::Purpose::Issuer;
    if (response.isForeign) {
        response = response.asForeign();
    } else if (hasLookupTimedOut()) {
        response.error = "The DNS look-up has timed out";
    } else if (response.hasUnreadableFile) {
        response.error = "The file cannot be read to its end, or has become shorter. Nothing was written.";
        response.isFinal = true;
    } else if (result == CURLE_SSL_CACERT_BADFILE && m_request.certificates) {
        response.error
            = std::string(isIssuer ? "The --issuer-ca" : "The --ca") + " file must contain certificates in PEM format";
    } else if (result == CURLE_WRITE_ERROR) {
        if (response.error.empty())
            response.error = "The response is too large";
    } else if (result == CURLE_PEER_FAILED_VERIFICATION && m_errorDetails.front() != '\0') {
        response.error = m_errorDetails.data();
        response.error += adviceOnCertificate(response.error, isIssuer);
    } else if (result != CURLE_OK) {
        response.error = curl_easy_strerror(result); // Without times, so that repeated errors are equal.
        if (result == CURLE_SSL_CONNECT_ERROR
            && std::string_view(m_errorDetails.data()).ends_with("wrong version number"))
            response.error += "; if the server has no TLS, begin its URL with http://";
    }
    const std::shared_ptr<CURLSH> connections = m_connections; // The function may continue with this node.
    cancel();
    const Done done = std::exchange(m_done, {}); // It may send the next request.
    done(std::move(response));
}

} // namespace nesoi::client
