#include "node/net/http_head.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace node {
namespace {

void append_number(std::string& out, std::uint64_t value, int base = 10) {
  std::array<char, 24> digits;
  const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), value, base).ptr;
  out.append(digits.data(), end);
}

}  // namespace

void append_head(std::string& out, const HttpHead& head) {
  out += "HTTP/1.1 ";
  append_number(out, static_cast<std::uint64_t>(head.status));
  out += ' ';
  out += reason_of(head.status);
  if (!head.content_type.empty()) {
    out += "\r\nContent-Type: ";
    out += head.content_type;
  }
  if (head.length) {
    out += "\r\nContent-Length: ";
    append_number(out, *head.length);
  } else if (head.chunked) {
    out += "\r\nTransfer-Encoding: chunked";
  }
  if (head.uuid != Uuid{}) {
    out += "\r\nX-Request-Id: ";
    out += to_string(head.uuid);
  }
  if (head.bearer_challenge) out += "\r\nWWW-Authenticate: Bearer realm=\"muster\"";
  out += "\r\nDate: ";
  out += head.date;
  // Most responses are specific to the moment and the caller.
  if (std::ranges::none_of(head.extra,
                           [](const auto& one) { return one.first == "Cache-Control"; }))
    out += "\r\nCache-Control: no-store";
  if (!head.content_type.empty()) out += "\r\nX-Content-Type-Options: nosniff";
  for (const auto& [name, value] : head.extra) {
    if (is_safe_header(name, value)) out.append("\r\n").append(name).append(": ").append(value);
  }
  if (!head.connection.empty()) {
    out += "\r\nConnection: ";
    out += head.connection;
  }
  out += "\r\n\r\n";
}

void append_chunk(std::string& out, std::string_view bytes) {
  if (bytes.empty()) return;
  append_number(out, bytes.size(), 16);
  out += "\r\n";
  out += bytes;
  out += "\r\n";
}

void append_last_chunk(std::string& out) { out += "0\r\n\r\n"; }

}  // namespace node
