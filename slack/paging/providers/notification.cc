#include "slack/paging/providers/notification.h"

#include "slack/text/form.h"
#include "slack/text/utf8.h"

namespace slack::paging {

bool is_personal(const Contact& contact) {
  constexpr std::size_t kSecretTopicCharsMin = 20;  // Anyone who guesses a topic can read it.
  if (contact.channel == Channel::kNtfy) return contact.address.size() >= kSecretTopicCharsMin;
  return contact.channel == Channel::kEmail || contact.channel == Channel::kSms ||
         contact.channel == Channel::kPushover;
}

std::string cut_to_bytes(std::string_view text, std::size_t bytes_max) {
  constexpr std::string_view kMark = "...";  // An ellipsis would halve the size of an SMS.
  std::string valid = to_valid_utf8(text);
  if (valid.size() <= bytes_max) return valid;
  std::size_t size = bytes_max - kMark.size();
  while (size > 0 && (static_cast<unsigned char>(valid[size]) & 0xc0) == 0x80) --size;
  return valid.erase(size).append(kMark);
}

HttpCall form_call(std::string url,
                   const std::vector<std::pair<std::string_view, std::string>>& fields) {
  return {.url = std::move(url),
          .body = encode_form(fields),
          .content_type = "application/x-www-form-urlencoded"};
}

}  // namespace slack::paging
