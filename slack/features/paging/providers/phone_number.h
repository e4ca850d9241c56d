// Reads a phone number as people type and paste it.
#pragma once

#include <string>

#include "slack/base/json/value_reader.h"

namespace slack::paging {

// Returns it in the form of E.164, such as "+15005550001".
[[nodiscard]] std::string read_phone_number(const ValueReader& value);

}  // namespace slack::paging
