#include "slack/features/paging/providers/phone_number.h"

#include <algorithm>
#include <string_view>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace slack::paging {
namespace {

// All other country codes have three digits.
constexpr std::string_view kShortCountryCodes =
    "+1 +7 +20 +27 +30 +31 +32 +33 +34 +36 +39 +40 +41 +43 +44 +45 +46 +47 +48 +49 +51 +52 +53 +54 "
    "+55 +56 +57 +58 +60 +61 +62 +63 +64 +65 +66 +81 +82 +84 +86 +90 +91 +92 +93 +94 +95 +98 ";
// Numbers can begin with 0 in Italy, San Marino, Ivory Coast, Burkina Faso, Niger, Benin, Gabon
// and the Congo. Elsewhere, it is dialed only within the country.
constexpr std::string_view kCodesThatKeepZero = "+39 +378 +225 +226 +227 +229 +241 +242 ";
constexpr std::size_t kNorthAmericanChars = 12;

std::string country_code_of(const std::string& number) {
  for (const std::size_t size : {2U, 3U}) {
    if (kShortCountryCodes.contains(number.substr(0, size) + ' ')) return number.substr(0, size);
  }
  return number.substr(0, 4);
}

}  // namespace

std::string read_phone_number(const ValueReader& value) {
  std::string number = with_plain_punctuation(value.text(1, 40));
  if (const std::size_t trunk = number.find("(0)"); trunk != std::string::npos)
    number.erase(trunk, 3);
  std::erase_if(number, [](char c) { return std::string_view(" -.()/").contains(c); });
  const std::string code = country_code_of(number);
  const bool is_trunk = !kCodesThatKeepZero.contains(code + ' ');
  if (is_trunk && number.starts_with(code + '0')) number.erase(code.size(), 1);
  const bool valid = number.size() >= 8 && number.size() <= 16 && number[0] == '+' &&
                     number[1] != '0' && std::all_of(number.begin() + 1, number.end(), is_digit);
  if (!valid) {
    value.fail(R"(expected a phone number with its country code, such as "+15005550001")");
  } else if (code == "+1" && number.size() != kNorthAmericanChars && !value.is_stored()) {
    value.fail("expected 10 digits after +1, found " + std::to_string(number.size() - code.size()));
  }
  return number;
}

}  // namespace slack::paging
