#include "slack/features/paging/providers/readers.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace slack::paging {

std::string without_trailing_slashes(std::string url) {
  while (url.ends_with('/')) url.pop_back();
  return url;
}

bool is_printable_word(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c > ' ' && c < 0x7f; });
}

bool consists_of(std::string_view text, std::string_view punctuation) {
  return !text.empty() && std::ranges::all_of(text, [&](char c) {
    return is_letter(c) || is_digit(c) || punctuation.find(c) != std::string_view::npos;
  });
}

std::string read_address_word(const ValueReader& value, std::string_view what) {
  std::string word = value.text(1, 64);
  if (!consists_of(word, "-_")) {
    value.fail("expected " + std::string(what) + ", of letters, digits, - and _");
  }
  return word;
}

std::string load_provider_url(ValueReader& section, ConfigServices& services,
                              std::string_view fallback) {
  const bool given = section.has("url");
  (void)section.has("allow_http");
  if (!section.present()) return "";
  return given || fallback.empty() ? services.url(section) : std::string(fallback);
}

void load_provider_secret(ValueReader& section, ConfigServices& services, const std::string& name,
                          bool required, ProviderSettings& settings,
                          const ConfigServices::UseSecret& check) {
  const bool named = section.has(name + "_file") || section.has(name + "_env");
  services.secret(section, name, named || (required && section.present()),
                  [&settings, check](const std::string& text) -> crdt::Result<void> {
                    if (std::ranges::any_of(text, [](char c) { return is_control(c); })) {
                      return crdt::Error("expected one line");
                    }
                    settings.secret = text;
                    return check ? check(text) : crdt::Result<void>();
                  });
}

std::string load_sender(ValueReader& section, std::string (*read)(const ValueReader&)) {
  const bool given = section.has("from");
  if (!section.present()) return "";
  if (!given) section.fail("from", "is missing");
  std::string sender = read(section["from"]);
  section.record("from", sender);
  return sender;
}

void copy_secret(const ProviderSettings& settings, const std::string& name,
                 nlohmann::json& section) {
  if (!settings.secret.empty()) section[name + "_file"] = settings.secret;
}

}  // namespace slack::paging
