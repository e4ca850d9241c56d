#include "node/net/http_parser.h"

#include <algorithm>
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/basic_parser.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/status.hpp>
#include <optional>
#include <utility>
#include <vector>

#include "crdt/base/check.h"
#include "crdt/base/parse_integer.h"
#include "node/net/http_head.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

namespace http = boost::beast::http;
using boost::beast::iequals;
using boost::beast::string_view;
using boost::system::error_code;

// The number of values kept for a repeated header. Two are enough to detect a duplicate.
constexpr std::size_t kRepeatsMax = 2;
constexpr std::size_t kOtherHeadersMax = 64;  // A chain of proxies adds about 20.

// Parts of the User-Agent with which chat programs fetch a pasted link. Signal calls itself
// WhatsApp, Teams SkypeUriPreview, and iMessage facebookexternalhit.
constexpr std::array kPreviewerMarks{"slackbot-linkexpanding",
                                     "api.slack.com/robots",
                                     "discordbot",
                                     "telegrambot",
                                     "whatsapp/",
                                     "mattermost-bot",
                                     "synapse (bot",
                                     "google-pagerenderer",
                                     "facebookexternalhit",
                                     "twitterbot",
                                     "linkedinbot",
                                     "microsoftpreview",
                                     "uripreview",
                                     "urlpreview",
                                     "linkpreview"};

bool is_previewer(std::string_view user_agent) {
  const std::string text = slack::to_lower(user_agent);
  return std::ranges::any_of(kPreviewerMarks,
                             [&](const char* mark) { return text.contains(mark); });
}

class Sink final : public http::basic_parser<true> {
 public:
  explicit Sink(const FindBodyLimit& find_limit) : find_limit_(find_limit) {}

  // REQUIRES that no byte has been parsed.
  void set_ceiling(std::size_t bytes_max) {
    limit = ceiling = {bytes_max, "for this listener"};
    body_limit(bytes_max);
  }

  HttpRequest request;
  BodyLimit ceiling;
  BodyLimit limit;
  int version = 0;  // 10 or 11.
  bool is_head = false;
  bool expects_continue = false;

 private:
  void on_request_impl(http::verb verb, string_view method, string_view target, int number,
                       error_code&) override {
    version = number;
    is_head = verb == http::verb::head;
    request.method = is_head ? string_view("GET") : method;
    request.target = target;
    choose_body_limit();
  }

  void on_response_impl(int, string_view, int, error_code&) override { CHECK(false); }

  void on_field_impl(http::field field, string_view name, string_view value, error_code&) override {
    if (field == http::field::content_type) {
      request.content_type = value;
    } else if (field == http::field::authorization && !is_header_done()) {
      request.authorization = value;
      choose_body_limit();
    } else if (field == http::field::cookie && !is_header_done()) {
      if (!request.cookie.empty()) request.cookie += "; ";
      request.cookie.append(value.data(), value.size());
    } else if (field == http::field::origin) {
      request.origin = value;
    } else if (field == http::field::host) {
      if (request.host.empty()) request.host = value;
    } else if (field == http::field::user_agent) {
      request.from_google_check = value.starts_with("GoogleHC/");
      request.from_previewer =
          request.method == "GET" && is_previewer({value.data(), value.size()});
    } else if (field == http::field::expect) {
      expects_continue = iequals(value, "100-continue");
    } else if (field == http::field::unknown || field == http::field::if_none_match) {
      keep_non_standard(name, value);
    }
  }

  void keep_non_standard(string_view name, string_view value) {
    if (iequals(name, "X-Slack-Signature")) {
      keep(request.signatures, value);
    } else if (iequals(name, "X-Slack-Request-Timestamp")) {
      keep(request.timestamps, value);
    } else if (iequals(name, "X-Slack-Retry-Num")) {
      request.retry = crdt::parse_integer<std::uint64_t>(value).value_or(0) > 0;
    } else if (iequals(name, "X-Muster-Balanced")) {
      request.balanced = true;
    } else if (iequals(name, "X-Muster-Via")) {
      request.host = value;
    } else if (iequals(name, "X-Muster-CSRF")) {
      request.csrf = true;
    } else if (iequals(name, "X-Muster-User")) {
      request.reported_user = value;
    } else if (iequals(name, "Idempotency-Key")) {
      request.idempotency_key = value;
    } else if (iequals(name, "Last-Event-ID")) {
      request.last_event_id = value;
    } else if (request.other_headers.size() < kOtherHeadersMax) {
      request.other_headers.emplace_back(name, value);
    }
  }

  // Beast compares Content-Length with the limit at the end of the head.
  void choose_body_limit() {
    if (!find_limit_) return;
    const BodyLimit found = find_limit_(request);
    limit = found.bytes_max <= ceiling.bytes_max ? found : ceiling;
    body_limit(limit.bytes_max);
  }

  static void keep(std::vector<std::string>& values, string_view value) {
    if (values.size() < kRepeatsMax) values.emplace_back(value);
  }

  void on_header_impl(error_code&) override {}

  void on_body_init_impl(const boost::optional<std::uint64_t>& length, error_code&) override {
    // A length above the limit was already refused with the head.
    if (length) request.body.reserve(*length);
  }

  std::size_t on_body_impl(string_view body, error_code&) override {
    request.body.append(body.data(), body.size());
    return body.size();
  }

  void on_chunk_header_impl(std::uint64_t, string_view, error_code&) override {}

  std::size_t on_chunk_body_impl(std::uint64_t, string_view body, error_code&) override {
    request.body.append(body.data(), body.size());
    return body.size();
  }

  void on_finish_impl(error_code&) override {}

  const FindBodyLimit& find_limit_;
};

}  // namespace

class HttpParser::Beast {
 public:
  Beast(std::size_t limit, FindBodyLimit find)
      : body_bytes_max(limit), find_limit(std::move(find)) {
    renew();
  }

  void renew() {
    sink.emplace(find_limit);
    sink->header_limit(kHeadBytesMax);
    sink->set_ceiling(body_bytes_max);
    sink->eager(true);
    head_bytes = 0;
    refusal = {};
    continued = false;
  }

  State refuse(int status, std::string text) {
    refusal = {status, std::move(text)};
    return State::kRefused;
  }

  State refuse(const error_code& error) {
    if (error == http::error::body_limit) return refuse(413, sink->limit.refusal());
    if (error == http::error::header_limit)
      return refuse(431, "the request headers exceed the limit of " +
                             std::to_string(kHeadBytesMax) + " bytes");
    return refuse(400, "this is not an HTTP/1.1 request");
  }

  std::size_t body_bytes_max;
  const FindBodyLimit find_limit;
  std::optional<Sink> sink;
  std::size_t head_bytes = 0;
  bool continued = false;
  Refusal refusal;
};

HttpParser::HttpParser(std::size_t body_bytes_max, FindBodyLimit find_limit)
    : beast_(std::make_unique<Beast>(body_bytes_max, std::move(find_limit))) {}

HttpParser::~HttpParser() = default;

HttpParser::State HttpParser::put(std::string_view bytes, std::size_t& taken) {
  Sink& sink = *beast_->sink;
  while (!bytes.empty()) {
    error_code error;
    const bool in_head = !sink.is_header_done();
    const std::size_t count = sink.put(boost::asio::buffer(bytes.data(), bytes.size()), error);
    taken += count;
    bytes.remove_prefix(count);
    if (error && error != http::error::need_more) return beast_->refuse(error);
    if (in_head && !sink.is_header_done()) {
      // Beast limits only unconsumed input, so this adds up header lines that arrive separately.
      beast_->head_bytes += count;
      if (beast_->head_bytes + bytes.size() > kHeadBytesMax) {
        return beast_->refuse(http::error::header_limit);
      }
    }
    if (error) break;
    if (sink.is_done()) return State::kDone;
    if (count == 0) break;
  }
  if (sink.is_header_done() && sink.expects_continue && sink.request.body.empty() &&
      !std::exchange(beast_->continued, true)) {
    return State::kContinue;
  }
  return State::kMore;
}

HttpParser::State HttpParser::refuse_long_line() {
  return beast_->refuse(head_done() ? error_code(http::error::bad_chunk)
                                    : error_code(http::error::header_limit));
}

HttpRequest HttpParser::take() {
  CHECK(beast_->sink->is_done());
  return std::move(beast_->sink->request);
}

const HttpRequest& HttpParser::partial() const { return beast_->sink->request; }
bool HttpParser::keep_alive() const { return beast_->sink->keep_alive(); }
bool HttpParser::is_head() const { return beast_->sink->is_head; }
bool HttpParser::may_stream() const { return beast_->sink->version >= 11; }
HttpParser::Refusal HttpParser::refusal() const { return beast_->refusal; }
bool HttpParser::untouched() const { return !beast_->sink->got_some(); }
bool HttpParser::head_done() const { return beast_->sink->is_header_done(); }

void HttpParser::reset() { beast_->renew(); }

void HttpParser::set_body_limit(std::size_t bytes_max) {
  beast_->body_bytes_max = bytes_max;
  if (untouched()) beast_->sink->set_ceiling(bytes_max);
}

// It is here because few files may include Beast.
std::string_view reason_of(int status) {
  const auto reason = http::obsolete_reason(static_cast<http::status>(status));
  return {reason.data(), reason.size()};
}

}  // namespace node
