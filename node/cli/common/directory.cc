#include "node/cli/common/directory.h"

#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/form.h"
#include "slack/base/text/known_names.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

slack::KnownName known_name_of(const nlohmann::json& one) {
  if (one.contains("entry")) return {slack::string_at(one, "entry"), slack::string_at(one, "name")};
  return {slack::string_at(one, "name"), slack::string_at(one, "title")};
}

}  // namespace

crdt::Result<Directory> Directory::load(AdminClient& client) {
  auto body = client.ask("GET", "/api/v1/directory");
  if (!body) return body.error();
  Directory directory;
  directory.body_ = *std::move(body);
  return directory;
}

Directory Directory::load_or_empty(AdminClient& client) {
  auto directory = load(client);
  return directory ? *std::move(directory) : Directory();
}

const nlohmann::json& Directory::list(std::string_view name) const {
  return slack::child(body_, name);
}

const nlohmann::json& Directory::find(std::string_view list, std::string_view key) const {
  static const nlohmann::json kNone;
  for (const nlohmann::json& one : this->list(list)) {
    if (!key.empty() && (known_name_of(one).key == key || slack::string_at(one, "id") == key))
      return one;
  }
  return kNone;
}

std::string Directory::shown(Lists lists, std::string_view key) const {
  for (const std::string_view name : lists) {
    const std::string text = known_name_of(find(name, key)).shown;
    if (!text.empty()) return slack::escape_control(text);
  }
  return slack::escape_control(key);
}

crdt::Result<std::string> Directory::complete(Lists lists, std::string_view typed) const {
  typed = slack::trim_typed(typed);
  if (typed.starts_with('@')) typed.remove_prefix(1);
  slack::KnownNames known;
  for (const std::string_view name : lists) {
    std::set<std::string> earlier;
    for (const slack::KnownName& one : known) earlier.insert(one.shown);
    for (const nlohmann::json& entry : list(name)) {
      slack::KnownName one = known_name_of(entry);
      if (one.key == typed) return one.key;
      if (!earlier.contains(one.shown)) known.push_back(std::move(one));
    }
  }
  return slack::key_meant_by(typed, known, slack::NameMatch::kBeginning);
}

std::string path_part(std::string_view typed) {
  std::string part;
  for (const char c : slack::form_encode("", slack::trim_typed(typed)).substr(1))
    part += c == '+' ? std::string("%20") : std::string(1, c);
  return part;
}

}  // namespace node::cli
