// Decodes an e-mail message with GMime.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace slack::alerts {

struct MimeMessage {
  std::vector<std::pair<std::string, std::string>> headers;  // Decoded and unfolded.
  std::string from;                                          // An address without its name.
  std::vector<std::string> recipients;  // Of To and Cc, and as mail servers have recorded them.
  std::string text;                     // The first part of each type that is not an attachment.
  std::string html;
  std::vector<std::string> attachments;  // The names of their files.
};

using CharsetDecoder = std::string (*)(std::string_view bytes, std::string_view charset);

// Takes any bytes, also a message that has been cut. Returns nothing if they begin with no header.
// If `decode` is null, GMime converts the texts. It trusts each label, and drops what does not fit.
[[nodiscard]] std::optional<MimeMessage> decode_mime(std::string_view bytes, CharsetDecoder decode);

}  // namespace slack::alerts
