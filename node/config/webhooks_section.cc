#include <algorithm>
#include <utility>

#include "node/config/base_url.h"
#include "node/config/sections.h"
#include "slack/text/ascii.h"
#include "slack/webhooks/feature.h"
#include "slack/webhooks/signature.h"

namespace node {
namespace {

namespace hooks = slack::webhooks;

constexpr std::size_t kWebhookPatternsMax = 64;  // More than there are event types.

// Unlike a base URL, it keeps its query and its trailing slash.
std::string load_webhook_url(slack::ValueReader& section) {
  const std::string text(slack::trim(section.text("url")));
  const bool allow_http = section.flag_or("allow_http", false);
  const auto base = parse_base_url(text.substr(0, text.find('?')));
  const auto unsafe = [](char c) { return c <= ' ' || c >= 0x7f || c == '#'; };
  const std::size_t scheme_end = text.find("://");
  if (!base || scheme_end == std::string::npos || std::ranges::any_of(text, unsafe)) {
    section.fail("url",
                 "expected a URL such as https://host.example.com/path, without a user name, a "
                 "fragment or spaces");
    return "";
  }
  if (!base->secure && !allow_http) {
    section.fail("url", "must use https:// unless the host is loopback or allow_http is true");
  }
  return slack::to_lower(text.substr(0, scheme_end)) + text.substr(scheme_end);
}

std::vector<std::string> load_webhook_events(slack::ValueReader& section) {
  std::vector<std::string> patterns = section.trimmed_list("events");
  if (section.has("events") && (patterns.empty() || patterns.size() > kWebhookPatternsMax)) {
    section.fail("events", "expected 1 to 64 event types; leave the key out to select all");
  }
  for (std::string& pattern : patterns) {
    pattern = slack::to_lower(pattern);
    if (!hooks::types_matching(pattern).empty()) continue;
    section.fail("events", "there is no event type \"" + pattern +
                               "\"; write one such as followup.created, or a group such as "
                               "incident.*");
  }
  return patterns;
}

void add_webhook_secret(ConfigFiles& files, const SecretSource& source, const std::string& text,
                        slack::WebhookEndpoint& endpoint) {
  if (text.empty()) return;
  auto secret = hooks::decode_secret(text);
  if (!secret) return files.fail(source.key, source.name() + ": " + secret.error().message);
  endpoint.secrets.push_back(*std::move(secret));
}

void load_webhook(slack::ValueReader& section, ConfigFiles& files,
                  std::vector<slack::WebhookEndpoint>& endpoints) {
  slack::WebhookEndpoint endpoint{section.name("name"), load_webhook_url(section)};
  if (endpoint.name.size() > hooks::kEndpointNameBytesMax) {
    section.fail("name", "expected at most 24 characters");
  } else if (std::ranges::count(endpoints, endpoint.name, &slack::WebhookEndpoint::name) > 0) {
    section.fail("name", "another webhook has this name");
  }
  endpoint.events = load_webhook_events(section);
  endpoint.include_private = section.flag_or("include_private", false);
  const SecretSource current = files.source(section, "secret");
  const SecretSource previous = files.source(section, "previous_secret");
  section.refuse_unknown();
  if (!current.is_set()) files.fail(current.key, "expected this or secret_env");
  files.defer([current, previous, &files, &endpoints, index = endpoints.size()] {
    add_webhook_secret(files, current, files.require(current), endpoints[index]);
    add_webhook_secret(files, previous, files.read_optional(previous), endpoints[index]);
  });
  endpoints.push_back(std::move(endpoint));
}

}  // namespace

void load_webhooks(std::vector<slack::ValueReader> list, ConfigFiles& files, Config& config) {
  if (list.size() > hooks::kEndpointsMax) files.fail("webhooks", "expected at most 16 webhooks");
  for (slack::ValueReader& section : list)
    load_webhook(section, files, config.replica.app.webhooks);
}

}  // namespace node
