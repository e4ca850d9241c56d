#include "node/demo/language/people.h"

#include <algorithm>
#include <cctype>

#include "crdt/base/request_id.h"
#include "slack/fake/core/setup.h"

namespace node::cli {
namespace {

std::string upper(std::string_view text) {
  std::string out(text);
  std::ranges::transform(out, out.begin(), [](unsigned char c) { return std::toupper(c); });
  return out;
}

// Returns the letters and digits at the start of `text`.
std::string_view leading_name(std::string_view text) {
  const auto end = std::ranges::find_if_not(text, [](unsigned char c) { return std::isalnum(c); });
  return text.substr(0, static_cast<std::size_t>(end - text.begin()));
}

// Returns the longest name of the cast that `text` starts with, or else leading_name().
std::string_view mentioned_name(std::string_view text, const Cast& cast) {
  std::string_view found = leading_name(text);
  for (const auto& [name, id] : cast) {
    if (text.starts_with(name) && leading_name(text.substr(name.size())).empty()) found = name;
  }
  return found;
}

}  // namespace

Cast sample_cast() {
  Cast cast;
  for (const std::string_view name : kDemoUsers) cast.emplace(name, user_id_of(name));
  return cast;
}

std::string user_id_of(std::string_view name) { return "U0" + upper(name); }

std::map<std::string, std::string, std::less<>> demo_names(const Cast& cast) {
  std::map<std::string, std::string, std::less<>> names;
  for (const auto& [name, id] : cast) names.emplace(id, name);
  return names;
}

std::string channel_id_of(std::string_view name) {
  constexpr std::size_t kDigits = 9;  // With "C0", this gives the 11 characters of a Slack id.
  return "C0" + upper(crdt::to_string(crdt::request_id_of({name}))).substr(0, kDigits);
}

std::string escape_typed(std::string_view text, const Cast& cast) {
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    const bool at_word = at == 0 || text[at - 1] == ' ' || text[at - 1] == '-';
    const std::string_view name =
        c == '@' && at_word ? mentioned_name(text.substr(at + 1), cast) : std::string_view();
    if (const auto known = cast.find(name); known != cast.end()) {
      out.append("<@").append(known->second).append("|").append(name).append(">");
      at += name.size();
    } else if (upper(name) == "MUSTER") {
      out.append("<@").append(slack::fake::kBotUserId).append(">");
      at += name.size();
    } else if (c == '#' && at_word && leading_name(text.substr(at + 1)) == kDemoAnnouncements) {
      out.append("<#").append(channel_id_of(kDemoAnnouncements)).append("|");
      out.append(kDemoAnnouncements).append(">");
      at += std::string_view(kDemoAnnouncements).size();
    } else if (c == '&') {
      out += "&amp;";
    } else if (c == '<') {
      out += "&lt;";
    } else if (c == '>') {
      out += "&gt;";
    } else {
      out += c;
    }
  }
  return out;
}

}  // namespace node::cli
