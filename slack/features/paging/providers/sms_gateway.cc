#include "slack/features/paging/providers/sms_gateway.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>
#include <vector>

#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/json/value_reader.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/form.h"
#include "slack/base/text/placeholders.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/paging/providers/readers.h"

namespace slack::paging {
namespace {

constexpr std::size_t kGatewayLengthStandard = 459;  // Three parts of a long text.
constexpr std::size_t kGatewayTitleBytesMin = 40;
constexpr std::size_t kGatewayTitleBytesMax = 168;
constexpr std::size_t kPageInLinkChars = 80;  // About what the names of a page and its service add.

using GatewayValues = std::map<std::string_view, std::string>;

struct GatewayEncoding {
  const char* content_type;
  std::string (*escape)(std::string_view value);
};

// "%20" is a space in a path, a query and a form, and "+" only in the last two.
std::string escape_for_url(std::string_view value) {
  std::string out;
  for (const char c : form_encode("", value).substr(1)) out += c == '+' ? "%20" : std::string(1, c);
  return out;
}

std::string escape_for_json(std::string_view value) {
  const std::string quoted = json_text(value);
  return quoted.substr(1, quoted.size() - 2);
}

GatewayEncoding encoding_of_body(std::string_view body) {
  if (body.find_first_of("{[") == 0) return {"application/json", escape_for_json};
  if (body.starts_with('<')) return {"application/xml", escape_xml};
  return {"application/x-www-form-urlencoded", escape_for_url};
}

GatewayValues gateway_values(const ProviderSettings& gateway, const std::string& to,
                             std::string text, std::string id) {
  return {{"to", to},
          {"digits", to.substr(to.starts_with('+') ? 1 : 0)},
          {"text", std::move(text)},
          {"id", std::move(id)},
          {"secret", gateway.secret}};
}

std::string fill_in(std::string_view pattern, const GatewayValues& values,
                    decltype(GatewayEncoding::escape) escape) {
  std::string out;
  for_each_placeholder(pattern, [&](std::string_view before, std::string_view name) {
    out += before;
    if (const auto value = values.find(name); value != values.end()) out += escape(value->second);
  });
  return out;
}

void check_gateway_templates(ValueReader& section, const ProviderSettings& gateway) {
  const GatewayValues sample = gateway_values(gateway, "+15005550001", "text", "id");
  const std::string body = gateway.at("body");
  std::set<std::string> used;
  for (const auto& setting :
       GatewayValues{{"url", gateway.url}, {"body", body}, {"header", gateway.at("header")}}) {
    bool is_known = true;
    const auto note = [&](std::string_view, std::string_view name) {
      is_known &= name.empty() || sample.contains(name);
      used.emplace(name);
    };
    if (!for_each_placeholder(setting.second, note) || !is_known)
      section.fail(setting.first,
                   "the placeholders are ${to}, ${digits}, ${text}, ${id} and ${secret}");
  }
  if (!used.contains("text") || !(used.contains("to") || used.contains("digits"))) {
    section.fail(
        "url",
        "it or `body` must have ${to} and ${text}. In a shell, put the setting in single quotes");
  }
  if (encoding_of_body(body).escape == escape_for_json &&
      !parse_json(fill_in(body, sample, escape_for_json)))
    section.fail("body", R"(expected JSON with quoted placeholders, such as {"to": "${to}"})");
}

void check_gateway_url(ValueReader& section, ConfigServices& services, const std::string& url,
                       bool allows_http) {
  if (url.find("${") < url.find_first_of("/?", url.find("//") + 2))
    section.fail("url", "the host cannot have a placeholder");
  const nlohmann::json plain{{"url", fill_in(url, {}, escape_for_url)},
                             {"allow_http", allows_http}};
  std::optional<crdt::Error> error;
  ValueReader reader(plain, error, "");
  std::ignore = services.url(reader);
  if (error) section.fail("url", trim(error->message.substr(error->message.find(':') + 1)));
}

void load_gateway(ValueReader& section, ConfigServices& services, ProviderSettings& gateway) {
  const bool allows_http = section.flag_or("allow_http", false);
  if (gateway.url.empty()) section.fail("url", "is missing");
  check_gateway_templates(section, gateway);
  check_gateway_url(section, services, gateway.url, allows_http);
  std::string& method = gateway.more["method"];
  std::ranges::transform(method, method.begin(),
                         [](char c) { return is_lower(c) ? c - 'a' + 'A' : c; });
  if (!method.empty() && method != "GET" && method != "POST" && method != "PUT")
    section.fail("method", "expected GET, POST or PUT");
  const std::string header = gateway.at("header");
  const std::size_t colon = header.find(':');
  if (!header.empty() && (colon == header.npos || !consists_of(header.substr(0, colon), "-_") ||
                          std::ranges::any_of(header, is_control)))
    section.fail("header", "expected one line such as \"Authorization: Bearer ${secret}\"");
}

std::size_t gateway_number(const ProviderSettings& gateway, const char* key) {
  return crdt::parse_integer<std::size_t>(gateway.at(key)).value_or(0);
}

bool needs_gateway_secret(const SettingOwners& in) {
  const auto& gateway = in.of<ProviderSettings>();
  bool is_used = !gateway.user.empty();
  for_each_placeholder(crdt::concat(gateway.url, gateway.at("body"), gateway.at("header")),
                       [&](auto, std::string_view name) { is_used |= name == "secret"; });
  return is_used;
}

// A gateway cuts a long text without an error, which would break the link at its end. So a link
// that leaves no room for the title gets a text of its own.
std::vector<std::string> gateway_texts(Notification notification, std::size_t length_max) {
  if (notification.action_url(length_max).size() > length_max && !notification.first_token.empty())
    notification.token = notification.first_token;
  const std::string link = notification.action_url(length_max);
  const auto title_within = [&](std::size_t bytes) {
    return cut_to_bytes("Muster: " + notification.title, std::min(bytes, kGatewayTitleBytesMax));
  };
  if (link.size() + 1 + kGatewayTitleBytesMin <= length_max)
    return {title_within(length_max - link.size() - 1) + '\n' + link};
  if (link.size() > length_max) return {title_within(length_max)};
  return {title_within(length_max), link};
}

HttpCall gateway_request(const ProviderSettings& gateway, const GatewayValues& values) {
  const std::string body = gateway.at("body");
  const GatewayEncoding encoding = encoding_of_body(body);
  HttpCall call{.url = fill_in(gateway.url, values, escape_for_url),
                .body = fill_in(body, values, encoding.escape),
                .method = gateway.at("method"),
                .content_type = encoding.content_type};
  if (call.method.empty()) call.method = body.empty() ? "GET" : "POST";
  if (const std::string header = fill_in(gateway.at("header"), values, escape_control);
      !header.empty()) {
    const std::size_t colon = header.find(':');
    call.headers.emplace_back(header.substr(0, colon), trim(header.substr(colon + 1)));
  }
  if (!gateway.user.empty())
    call.headers.emplace_back("Authorization",
                              "Basic " + to_base64(gateway.user + ':' + gateway.secret));
  return call;
}

// Many gateways answer 200 or 202 for a text that they have not sent, also if it came too soon.
SendResult read_gateway_result(const HttpResult& response, const std::string& success) {
  SendResult result = read_response<read_http_status>({}, response);
  if (!result.error.empty() || response.body.contains(success)) return result;
  return {.error = with_reason("HTTP " + std::to_string(response.status) +
                                   ", but the response lacks the text of the setting `success`",
                               response),
          .retry_in = kRefusedRetryIn,
          .may_be_brief = true};
}

// Sends the texts from `index` on, until one is refused.
void send_gateway_texts(FeatureContext& context, const Notification& notification,
                        const std::vector<std::string>& texts, std::size_t index,
                        OnSendResult on_result) {
  const ProviderSettings& gateway = outgoing_of(context, notification).settings;
  const GatewayValues values = gateway_values(gateway, notification.contact.address, texts[index],
                                              notification.id + (index == 0 ? "" : "-link"));
  request_delivery(context, notification, gateway_request(gateway, values),
                   [&context, notification, texts, index, success = gateway.at("success"),
                    on_result = std::move(on_result)](const HttpResult& response) {
                     const SendResult result = read_gateway_result(response, success);
                     if (!result.error.empty() || index + 1 == texts.size())
                       return on_result(result);
                     send_gateway_texts(context, notification, texts, index + 1, on_result);
                   });
}

}  // namespace

const ConfigSection* sms_gateway_section() {
  using namespace setting;
  static const ConfigSection kSection = provider_section(
      "sms_gateway",
      {text("url", &ProviderSettings::url, kShared | kServer), flag("allow_http", {}, kShared),
       provider_text("method", kShared), provider_text("body", kShared),
       provider_text("header", kShared), text("user", &ProviderSettings::user, kShared),
       secret("secret", &ProviderSettings::secret, kShared, {.is_required = needs_gateway_secret}),
       provider_text("success", kShared),
       provider_number("max_length", kGatewayLengthStandard, 70, 1600, kShared),
       provider_number("max_texts", 5, 1, 100, kShared)},
      if_present(load_gateway));
  return &kSection;
}

void send_by_gateway(FeatureContext& context, const Notification& notification,
                     OnSendResult on_result) {
  const std::size_t length_max =
      gateway_number(outgoing_of(context, notification).settings, "max_length");
  // A test page has a shorter link than a real one, and must not hide that this would not fit.
  const std::size_t needed = notification.link().size() + kPageInLinkChars;
  const bool is_test =
      notification.subjects.empty() && notification.can_acknowledge() && !notification.is_notice();
  if (is_test && needed > length_max) {
    on_result = [needed, report = std::move(on_result)](SendResult result) {
      if (result.error.empty())
        result.error =
            "the text was sent, but a real page's link would not fit; set `max_length` "
            "to " +
            std::to_string(needed) + " or more";
      report(result);
    };
  }
  send_gateway_texts(context, notification, gateway_texts(notification, length_max), 0,
                     std::move(on_result));
}

}  // namespace slack::paging
