// Turns an e-mail message into the fields that a mapping reads. See docs/guides/email.md.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/result.h"

namespace slack::alerts {

inline constexpr std::size_t kMailReadBytesMax = 1 << 20;  // The rest of a message is skipped.

struct MailMessage {
  nlohmann::json fields;
  std::vector<std::string> recipients{};  // In lower case.
  bool is_own = false;              // It is Muster's own mail, a reply to that, or its bounce.
  bool is_automatic_reply = false;  // Such as a note that someone is out of the office.
  bool has_other_bytes = false;     // See charset.h.
};

[[nodiscard]] crdt::Result<MailMessage> read_mail(std::string_view bytes);

}  // namespace slack::alerts
