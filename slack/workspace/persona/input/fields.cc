#include "slack/workspace/persona/input/fields.h"
#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"
#include "crdt/base/result.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/url.h"
#include "slack/base/text/utf8.h"

namespace slack::persona {
namespace {

// Takes the host in lower case.
bool is_url_host(std::string_view host) {
  if (host.size() > 2 && host.starts_with('[') && host.ends_with(']')) {
    return host.find_first_not_of("0123456789abcdef:.", 1) == host.size() - 1;
  }
  return !host.empty() && std::all_of(host.begin(), host.end(), [](char c) {
    return is_lower(c) || is_digit(c) || c == '.' || c == '-' || c == '_';
  });
}

crdt::Result<void> check_url_authority(std::string_view authority, bool secure) {
  if (authority.contains('@')) {
    return crdt::Error("the URL must not contain a user name or password");
  }
  const std::size_t colon = authority.ends_with(']') ? std::string::npos : authority.rfind(':');
  const std::string host = to_lower(authority.substr(0, colon));
  if (!is_url_host(host)) return crdt::Error("the URL has no valid host name");
  if (colon != std::string::npos &&
      crdt::parse_integer<std::uint16_t>(authority.substr(colon + 1)).value_or(0) == 0) {
    return crdt::Error("the URL has an invalid port");
  }
  if (secure || is_loopback_host(host)) return {};
  return crdt::Error("the URL must start with https://, not http://");
}

// Validates a URL that a person typed.
// Accepts https://, and http:// if the host is a loopback address. Returns the URL with its scheme
// in lower case, and with spaces and non-ASCII bytes after the host percent-encoded. Errors do not
// quote the URL, which may contain a secret.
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

// `subject` starts the error message.
crdt::Result<void> check_printable(std::string_view text, const std::string& subject) {
  if (to_valid_utf8(text) != text) return crdt::Error(subject + " is not valid UTF-8");
  const std::u32string points = to_code_points(text);
  const auto control = std::find_if(points.begin(), points.end(), is_unicode_control);
  if (control == points.end()) return {};
  return crdt::Error(subject + " contains the control character U+" + code_point_digits(*control));
}

// In lower case, with its colon. Empty if there is none; a drive letter is not a scheme.
std::string source_scheme(std::string_view text) {
  const std::string lower = to_lower(text);
  const std::size_t end = lower.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789");
  const bool found = end != std::string::npos && end > 1 && lower[end] == ':';
  return found ? lower.substr(0, end + 1) : "";
}

// Both take what follows the scheme.
crdt::Result<std::string> parse_s3_source(std::string_view rest) {
  const std::size_t slash = rest.find('/', 2);
  if (!rest.starts_with("//") || slash == 2 || slash == std::string::npos || rest.ends_with('/')) {
    return crdt::Error("an S3 link must have the form s3://bucket/key");
  }
  return std::string("s3:").append(rest);
}

crdt::Result<std::string> parse_stored_source(std::string_view rest) {
  if (rest.size() != 64 || crdt::from_hex(rest).empty()) {
    return crdt::Error("a stored picture must be \"muster:\" followed by 64 hexadecimal digits");
  }
  return std::string(kStoredScheme) + to_lower(rest);
}

crdt::Result<std::string> parse_source_by_scheme(std::string_view text, Sources allowed) {
  const std::string scheme = source_scheme(text);
  if (scheme == "https:" || scheme == "http:") return parse_web_url(text);
  if (scheme == "s3:" || scheme == kStoredScheme) {
    if (allowed == Sources::kWeb) {
      return crdt::Error("only an operator may use " + scheme + " pictures; use an https:// URL");
    }
    const std::string_view rest = text.substr(scheme.size());
    return scheme == kStoredScheme ? parse_stored_source(rest) : parse_s3_source(rest);
  }
  if (allowed == Sources::kWeb) return crdt::Error("the picture must be an https:// URL");
  if (!scheme.empty()) {
    return crdt::Error(quote_typed(scheme) + " URLs are not supported; use https:// or s3://");
  }
  if (allowed == Sources::kFiles) return std::string(text);
  return crdt::Error("the picture must be an https:// or s3:// URL; muster onboard uploads files");
}

}  // namespace

crdt::Result<std::string> parse_display_name(std::string_view text) {
  text = trim_typed(text);
  if (const std::size_t length = utf8_length(text); length > kNameCharsMax) {
    return crdt::Error("the name has " + std::to_string(length) + " characters; the limit is " +
                       std::to_string(kNameCharsMax));
  }
  if (const auto valid = check_printable(text, "the name"); !valid) return valid.error();
  return std::string(text);
}

crdt::Result<std::string> parse_picture_source(std::string_view text, Sources allowed) {
  text = trim_typed(text);
  if (text.empty()) return std::string(text);
  if (const auto valid = check_printable(text, "the picture link"); !valid) return valid.error();
  auto source = parse_source_by_scheme(text, allowed);
  if (!source || source->size() <= kSourceBytesMax) return source;
  return crdt::Error("the picture link is longer than " + std::to_string(kSourceBytesMax) +
                     " bytes");
}

}  // namespace slack::persona
