#include "node/picture/route.h"

#include <curl/curl.h>

#include <memory>

#include "node/picture/address.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

struct PictureUrl {
  std::string text;
  std::string scheme;
  std::string host;  // Without brackets.
  std::string server;
};

// Uses the parser of libcurl, so that the rules and the request agree on the host.
crdt::Result<PictureUrl> parse_picture_url(const std::string& text, const std::string& base = "") {
  const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> url(curl_url(), &curl_url_cleanup);
  if (!base.empty()) curl_url_set(url.get(), CURLUPART_URL, base.c_str(), 0);
  const CURLUcode code = curl_url_set(
      url.get(), CURLUPART_URL, text.c_str(),
      CURLU_DISALLOW_USER | CURLU_NON_SUPPORT_SCHEME | CURLU_ALLOW_SPACE | CURLU_URLENCODE);
  if (code == CURLUE_USER_NOT_ALLOWED) {
    return crdt::Error("the URL must not contain a user name or password");
  }
  if (code != CURLUE_OK || text.contains('\0')) {
    return crdt::Error("the URL is not valid");
  }
  const auto part = [&](CURLUPart which, unsigned flags = 0) {
    char* value = nullptr;
    std::string copy = curl_url_get(url.get(), which, &value, flags) == CURLUE_OK ? value : "";
    curl_free(value);
    return copy;
  };
  const std::string scheme = part(CURLUPART_SCHEME);
  const std::string host = slack::to_lower(part(CURLUPART_HOST));
  return PictureUrl{part(CURLUPART_URL), scheme,
                    host.starts_with('[') ? host.substr(1, host.size() - 2) : host,
                    scheme + "://" + host + ":" + part(CURLUPART_PORT, CURLU_DEFAULT_PORT)};
}

bool is_slack_file_server(const std::string& server) {
  return server == "https://files.slack.com:443" || server == "https://files.slack-gov.com:443";
}

// Whether `server` replaces Slack and so also serves its pictures. Slack's real API host does not:
// a request to it with the bot token could call any method.
bool is_slack_substitute(const std::string& server, const SlackApiConfig& config) {
  const auto api = parse_picture_url(config.url);
  return api && api->server == server && api->host != "slack.com" && api->host != "slack-gov.com";
}

crdt::Result<void> check_picture_url(const PictureOptions& options, slack::PictureOrigin origin,
                                     const PictureUrl& url) {
  const AddressScope scope = address_scope(url.host);
  if (url.scheme != "https" && (url.scheme != "http" || scope != AddressScope::kLoopback)) {
    return crdt::Error("the URL and its redirects must use https://");
  }
  if (options.allow_private_addresses || scope == AddressScope::kPublic) return {};
  if (scope != AddressScope::kUnknown) return crdt::Error(kPrivateAddressRefused);
  // A proxy resolves the name itself, and a user could choose a name with a private address.
  if (options.slack.proxy.is_set() && origin == slack::PictureOrigin::kUser) {
    return crdt::Error(
        "behind a proxy, picture URLs need personas.allow_private_addresses; upload the picture "
        "instead");
  }
  return {};
}

}  // namespace

crdt::Result<PictureRoute> route_picture(const PictureOptions& options, slack::PictureOrigin origin,
                                         const std::string& url, const PictureRoute* previous) {
  const auto parsed = parse_picture_url(url, previous != nullptr ? previous->url : "");
  if (!parsed) return parsed.error();
  PictureRoute route{parsed->text, parsed->server};
  route.first_server =
      previous == nullptr || (previous->first_server && previous->server == route.server);
  route.send_token = origin == slack::PictureOrigin::kSlackFile && route.first_server;

  const bool from_slack =
      origin == slack::PictureOrigin::kAvatar || origin == slack::PictureOrigin::kSlackFile;
  if (from_slack && route.first_server && is_slack_substitute(route.server, options.slack)) {
    return route;
  }
  if (route.send_token && !is_slack_file_server(route.server)) {
    return crdt::Error("the file is not stored in Slack");
  }
  if (const auto allowed = check_picture_url(options, origin, *parsed); !allowed) {
    return allowed.error();
  }
  route.check_address = !options.allow_private_addresses && !options.slack.proxy.is_set();
  return route;
}

}  // namespace node
