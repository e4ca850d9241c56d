// Readers of the settings and addresses that several providers have.
#pragma once

#include <string>
#include <string_view>

#include "slack/base/json/value_reader.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/paging/scope.h"

namespace slack::paging {

[[nodiscard]] bool is_printable_word(std::string_view text);
// Whether `text` is not empty, and has only letters, digits and `punctuation`.
[[nodiscard]] bool consists_of(std::string_view text, std::string_view punctuation);

// Reads an address of letters, digits, "-" and "_". `what` describes it for the error.
[[nodiscard]] std::string read_address_word(const ValueReader& value, std::string_view what);

// A SecretRule::check.
[[nodiscard]] crdt::Result<void> check_secret_word(const std::string& secret);

// Reads the required setting "from".
[[nodiscard]] std::string load_sender(ValueReader& section,
                                      std::string (*read)(const ValueReader&));

}  // namespace slack::paging
