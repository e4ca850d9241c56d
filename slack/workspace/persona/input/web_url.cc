#include "slack/workspace/persona/input/web_url.h"

#include <algorithm>
#include <cstdint>

#include "crdt/base/parse_integer.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace slack::persona {
namespace {

// Both take the host in lower case.
bool is_url_host(std::string_view host) {
  if (host.size() > 2 && host.starts_with('[') && host.ends_with(']')) {
    return host.find_first_not_of("0123456789abcdef:.", 1) == host.size() - 1;
  }
  return !host.empty() && std::all_of(host.begin(), host.end(), [](char c) {
    return is_lower(c) || is_digit(c) || c == '.' || c == '-' || c == '_';
  });
}

bool is_loopback_url_host(std::string_view host) {
  if (host == "localhost" || host == "[::1]") return true;
  for (int part = 0; part < 3; ++part) {
    const std::size_t dot = host.rfind('.');
    if (dot == std::string_view::npos) return false;
    if (!crdt::parse_integer<std::uint8_t>(host.substr(dot + 1))) return false;
    host = host.substr(0, dot);
  }
  return host == "127";
}

crdt::Result<void> check_url_authority(std::string_view authority, bool secure) {
  if (authority.find('@') != std::string_view::npos) {
    return crdt::Error("the URL must not contain a user name or password");
  }
  const std::size_t colon = authority.ends_with(']') ? std::string::npos : authority.rfind(':');
  const std::string host = to_lower(authority.substr(0, colon));
  if (!is_url_host(host)) return crdt::Error("the URL has no valid host name");
  if (colon != std::string::npos &&
      crdt::parse_integer<std::uint16_t>(authority.substr(colon + 1)).value_or(0) == 0) {
    return crdt::Error("the URL has an invalid port");
  }
  if (secure || is_loopback_url_host(host)) return {};
  return crdt::Error("the URL must start with https://, not http://");
}

}  // namespace

crdt::Result<std::string> parse_web_url(std::string_view text) {
  text = trim_typed(text);
  const bool secure = to_lower(text).starts_with("https://");
  std::string url = secure ? "https://" : "http://";
  if (!to_lower(text).starts_with(url)) return crdt::Error("the URL must start with https://");
  text.remove_prefix(url.size());
  const std::string_view authority = text.substr(0, text.find_first_of("/?#"));
  if (const auto valid = check_url_authority(authority, secure); !valid) return valid.error();
  url += authority;
  for (const unsigned char byte : text.substr(authority.size())) {
    if (byte <= ' ' || byte >= 0x7F) {
      url.append("%").append(code_point_digits(byte), 2);
    } else {
      url += static_cast<char>(byte);
    }
  }
  return url;
}

}  // namespace slack::persona
