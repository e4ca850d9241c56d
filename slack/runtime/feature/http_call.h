// An HTTP request, an e-mail, or a request to a mailbox or to S3, at an address that the operator
// has configured, and its result.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace slack {

enum class MailTls { kRequired, kIfOffered, kOff };

struct MailEnvelope {
  std::string from;
  std::string to;
  std::string user;  // Empty if the server needs no login.
  std::string password;
  MailTls tls = MailTls::kRequired;

  bool operator==(const MailEnvelope&) const = default;
};

// HttpResult::error has one of these beside the status of SMTP.
inline constexpr std::string_view kMailLoginRefused = "the login was refused";
inline constexpr std::string_view kMailSenderRefused = "the sender was refused";

// These mark Muster's own messages, so that they and their replies do not come back as alerts. Some
// relays replace the Message-ID, and keep the header.
inline constexpr std::string_view kOwnMailIdSuffix = ".muster@";
inline constexpr std::string_view kOwnMailHeader = "X-Muster-Message";

struct MailboxLogin {
  std::string user;
  std::string secret;
  bool is_oauth = false;  // The secret is an access token, and not a password.
  MailTls tls = MailTls::kRequired;

  bool operator==(const MailboxLogin&) const = default;
};

// Gets an object, or lists one page of objects, with the peer's S3 settings.
struct BucketRead {
  std::string bucket;
  std::string key;                          // For a listing, the prefix of the keys.
  std::string unless_etag{};                // An object with this ETag gives status 304.
  std::optional<std::string> list_after{};  // If set, lists the keys that sort after it.

  bool operator==(const BucketRead&) const = default;
};

// Stores the call's body and content type as an object, with the peer's S3 settings.
struct BucketWrite {
  std::string bucket;
  std::string key;
  std::string cache_control;

  bool operator==(const BucketWrite&) const = default;
};

struct BucketObject {
  std::string key;
  std::string etag;

  bool operator==(const BucketObject&) const = default;
};

struct HttpCall {
  std::string url;
  std::vector<std::pair<std::string, std::string>> headers{};
  std::string body{};
  std::string method = "POST";
  std::string content_type = "application/json";  // Not sent with an empty body.
  // Covers the whole request. The default is the shortest that Standard Webhooks recommends.
  std::chrono::milliseconds timeout{15'000};
  std::size_t response_bytes_max = 1 << 20;  // A longer response body fails the request.
  // If set, `url` names an SMTP server and `body` is a whole message. The result's status is that
  // of SMTP. Once the server has the message, it gets longer than `timeout` to confirm it.
  // With an empty `body`, the call only connects.
  std::optional<MailEnvelope> mail{};
  std::optional<BucketRead> read{};  // If set, only `response_bytes_max` also applies.
  std::optional<BucketWrite> write{};
  // If set, `url` is an IMAP URL, and `body` is a command, or empty to fetch the URL's message. The
  // result's status is 200, 401 for a refused login, or 404 for a refused command or message.
  std::optional<MailboxLogin> mailbox{};
  // What HttpResult::reason must not quote, besides the credentials that secrets_of() finds.
  std::vector<std::string> secrets{};

  [[nodiscard]] bool is_for_s3() const { return read || write; }
  bool operator==(const HttpCall&) const = default;
};

struct HttpResult {
  int status = 0;  // Zero if there was no complete response.
  std::chrono::seconds retry_after{0};
  std::string error{};                  // Why there was no response, or why a request to S3 failed.
  std::string body{};                   // If a mail server has refused, its reply.
  std::vector<BucketObject> objects{};  // What S3 got, stored or listed, in key order.
  bool truncated = false;               // The listing has more pages.
  bool unsent = false;                  // No connection to the web or mail server was made.
  std::string reason{};  // What the body says, fit for showing in an error. See refusal.h.
  std::vector<std::pair<std::string, std::string>> headers{};  // Of HTTP, with lower-case names.

  bool operator==(const HttpResult&) const = default;
};

using OnHttpResult = std::function<void(const HttpResult&)>;

}  // namespace slack
