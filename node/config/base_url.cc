#include "node/config/base_url.h"

#include <arpa/inet.h>
#include <curl/curl.h>

#include <algorithm>
#include <memory>

#include "node/os/text_file.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/console_path.h"
#include "slack/base/text/url.h"

namespace node {

crdt::Result<BaseUrl> parse_base_url(std::string_view text) {
  const std::string input(without_padding(text));
  if (input.find_first_of("@?#") != std::string::npos) {
    return crdt::Error("the URL must not have a user name, a query or a fragment");
  }
  const std::unique_ptr<CURLU, void (*)(CURLU*)> parsed(curl_url(), &curl_url_cleanup);
  const auto part = [&parsed](CURLUPart which) {
    char* value = nullptr;
    curl_url_get(parsed.get(), which, &value, CURLU_NO_DEFAULT_PORT);
    std::string copy = value == nullptr ? "" : value;
    curl_free(value);
    return copy;
  };
  const bool valid = std::ranges::all_of(input, [](char c) { return c > ' ' && c < 0x7f; }) &&
                     input.find_first_of("\"<>\\|;") == std::string::npos &&
                     curl_url_set(parsed.get(), CURLUPART_URL, input.c_str(), 0) == CURLUE_OK;
  const std::string scheme = valid ? slack::to_lower(part(CURLUPART_SCHEME)) : "";
  if (scheme != "https" && scheme != "http") {
    return crdt::Error("expected a URL such as https://host.example.com");
  }

  BaseUrl url;
  url.host = slack::to_lower(part(CURLUPART_HOST));
  in_addr address{};
  const bool ipv4 = ::inet_pton(AF_INET, url.host.c_str(), &address) == 1;
  url.numeric = ipv4 || url.host.starts_with('[');
  url.secure = scheme == "https" || slack::is_loopback_host(url.host);
  const std::string port = part(CURLUPART_PORT);
  url.text = scheme + "://" + url.host + (port.empty() ? "" : ":") + port + part(CURLUPART_PATH);
  while (url.text.ends_with('/')) url.text.pop_back();
  return url;
}

crdt::Result<std::string> parse_site_name(std::string_view text) {
  std::string name = slack::to_lower(without_padding(text));
  if (slack::is_name(name)) return name;
  return crdt::Error("expected the site's name, such as oslo or eu-west, without spaces");
}

crdt::Result<std::string> parse_site_url(std::string_view text) {
  const std::string typed(without_padding(text));
  const auto url = parse_base_url(typed.contains("://") ? typed : "https://" + typed);
  if (!url) return url.error();
  if (url->host.contains(':')) return crdt::Error("a site needs a host name, not an IPv6 address");
  std::string address = slack::without_console_path(url->text);
  if (std::ranges::count(address, '/') > 2)
    return crdt::Error("a site needs a host name of its own, so its URL must not have a path");
  return address;
}

}  // namespace node
