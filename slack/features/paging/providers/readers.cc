#include "slack/features/paging/providers/readers.h"

#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace slack::paging {

bool is_printable_word(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c > ' ' && c < 0x7f; });
}

bool consists_of(std::string_view text, std::string_view punctuation) {
  return !text.empty() && std::ranges::all_of(text, [&](char c) {
    return is_letter(c) || is_digit(c) || punctuation.contains(c);
  });
}

std::string read_address_word(const ValueReader& value, std::string_view what) {
  std::string word = value.text(1, 64);
  if (!consists_of(word, "-_")) {
    value.fail("expected " + std::string(what) + ", of letters, digits, - and _");
  }
  return word;
}

crdt::Result<void> check_secret_word(const std::string& secret) {
  if (!is_printable_word(secret)) return crdt::Error("expected one word");
  return {};
}

std::string load_sender(ValueReader& section, std::string (*read)(const ValueReader&)) {
  if (!section.has("from")) section.fail("from", "is missing");
  std::string sender = read(section["from"]);
  section.record("from", sender);
  return sender;
}

}  // namespace slack::paging
