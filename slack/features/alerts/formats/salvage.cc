#include "slack/features/alerts/formats/salvage.h"

#include <re2/re2.h>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/credentials.h"
#include "slack/base/text/printable.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/features/alerts/formats/body.h"
#include "slack/features/alerts/formats/event.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kSampleStringBytesMax = 1000;
constexpr std::size_t kSampleItemsMax = 5;
constexpr std::size_t kSampleValuesMax = 1000;
constexpr std::size_t kGuessedTitleBytesMax = 150;

class Redactor {
 public:
  explicit Redactor(const std::vector<std::string>& secrets) : secrets_(secrets) {}

  [[nodiscard]] nlohmann::json redact(const nlohmann::json& value) {
    if (value.is_string())
      return without_credentials(value.get_ref<const std::string&>(), secrets_,
                                 kSampleStringBytesMax);
    if (!value.is_structured()) return value;
    nlohmann::json out(value.type());
    for (const auto& item : value.items()) {
      if (++values_ > kSampleValuesMax || (out.is_array() && out.size() == kSampleItemsMax)) break;
      if (out.is_array()) {
        out.push_back(redact(item.value()));
      } else {
        out[without_credentials(item.key(), secrets_, kSampleStringBytesMax)] =
            is_credential_field(item.key()) ? nlohmann::json(kHiddenValue) : redact(item.value());
      }
    }
    return out;
  }

 private:
  const std::vector<std::string>& secrets_;
  std::size_t values_ = 0;
};

}  // namespace

std::string sample_of_text(std::string_view text) {
  return without_credentials(text, {}, kSampleBytesMax);
}

std::string sample_of_body(std::string_view body, const std::vector<std::string>& secrets) {
  Redactor redactor(secrets);
  const auto parsed = parse_sent_body(body.substr(0, kEventBodyBytesMax));
  if (!parsed) return without_credentials(trim(body), secrets, kSampleBytesMax);
  return to_valid_utf8(json_text(redactor.redact(*parsed)).substr(0, kSampleBytesMax));
}

std::string guess_title(const std::string& sample) {
  const auto field = [](const char* names) {
    return std::string("(?i)(?:") + names +
           R"re()["']?\s*[:=>]\s*(?:"((?:[^"\\]|\\.)+)|'([^']+)|(\w[^<&,}\n]*)))re";
  };
  static const re2::RE2 kGuesses[] = {
      re2::RE2(field("title|subject|summary|alertname")), re2::RE2(field(R"(message|msg|\btext)")),
      re2::RE2(field("name|description")), re2::RE2(R"(^([^{[<\n][^\n]*)()())")};
  std::string title;
  for (const re2::RE2& guess : kGuesses) {
    if (re2::RE2::Extract(sample, guess, R"(\1\2\3)", &title)) break;
  }
  if (const auto unescaped = parse_json('"' + title + '"')) title = scalar_text(*unescaped);
  title = printable_text(std::move(title));
  std::ranges::replace_if(title, is_control, ' ');
  return to_valid_utf8(trim(title).substr(0, kGuessedTitleBytesMax));
}

}  // namespace slack::alerts
