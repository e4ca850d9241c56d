#include "node/cli/cluster/section_commands.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>

#include "crdt/base/bytes.h"
#include "node/admin/settings/form.h"
#include "node/cli/cluster/prompt.h"
#include "node/cli/cluster/risks.h"
#include "node/cli/common/status_table.h"
#include "node/findings/fields.h"
#include "node/os/named_file.h"
#include "node/os/secret_text.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/typed_text.h"

namespace node::cli {
namespace {

// No error repeats `source`, which may be the secret by mistake.
crdt::Result<std::string> read_section_secret(const std::string& key, const std::string& source) {
  if (key.ends_with("_env")) {
    const char* value = std::getenv(source.c_str());
    return value == nullptr ? crdt::Error("this variable is not set") : clean_secret(value);
  }
  if (const auto file = read_text_file(source); file && source != "-")
    return clean_secret(file->text);
  const auto line = source == "-" && can_prompt() ? prompt_secret(key.substr(0, key.rfind('_')))
                                                  : read_first_line(source);
  return line ? clean_secret(*line) : crdt::Error("this file does not exist, or cannot be read");
}

std::string section_settings_text(const nlohmann::json& described) {
  std::string text;
  for (const auto& item : slack::child(described, "settings").items())
    text += item.key() + '=' +
            (item.value().is_string() ? item.value().get<std::string>() : item.value().dump()) +
            ' ';
  for (const nlohmann::json& key : slack::child(described, "secrets"))
    text += key.get<std::string>() + "=(hidden) ";
  return slack::escape_control(slack::trim(text));
}

// Whether the peer uses its file in place of one of the changes. `file` is from describe_form().
bool is_overridden_by_file(const std::string& name, const nlohmann::json& file,
                           const nlohmann::json& changes) {
  const auto section = find_setting_section(name);
  if (file.is_null() || !section || !section->mixes) return !file.is_null();
  nlohmann::json own = slack::child(file, "settings");
  for (const std::string& secret : fields::texts_at(file, "secrets")) own[secret] = true;
  if (slack::child(own, "enabled") == false) return true;
  own = with_implied_keys(*section, std::move(own));
  for (const auto& item : changes.items()) {
    if (own.contains(item.key())) return true;
  }
  return changes.empty();  // The section is removed.
}

}  // namespace

crdt::Result<void> read_section_words(const ConfigSection& section, SectionOptions& options) {
  for (const std::string& word : options.words) {
    const std::size_t equals = word.find('=');
    if (equals == word.npos)
      return crdt::Error("expected settings as KEY=VALUE, such as url=https://ntfy.sh");
    std::string key = slack::to_lower(slack::trim(word.substr(0, equals)));
    if (!key.contains('.')) std::ranges::replace(key, '-', '_');
    const std::string value = word.substr(equals + 1);
    if ((key.ends_with("_file") || key.ends_with("_env")) &&
        section.find(key.substr(0, key.rfind('_'))) != nullptr) {
      auto secret = read_section_secret(key, value);
      if (secret && secret->empty()) secret = crdt::Error("it is empty");
      if (!secret) return crdt::Error(key + ": " + secret.error().message);
      options.changes[key.substr(0, key.rfind('_'))] = *secret;
    } else if (section.is_secret(key) && !value.empty()) {
      return crdt::Error(crdt::concat("other users could see a secret on the command line; use ",
                                      key, "_file=FILE, or ", key, "_file=- to type it"));
    } else {
      options.changes[key] = value;
    }
  }
  return {};
}

crdt::Result<nlohmann::json> send_section_change(const SectionOptions& options, AdminClient& client,
                                                 const std::string& target, bool removes) {
  const auto send = [&](bool is_confirmed) {
    return client.call(removes ? "DELETE" : "PATCH",
                       target + (is_confirmed ? "&confirm=true" : "&confirm=false"),
                       removes ? nlohmann::json() : options.changes);
  };
  const auto response = send_confirmed(options.yes, send);
  return response ? body_in(*response, client.address()) : response.error();
}

void print_section_change(const SectionOptions& options, const nlohmann::json& answer) {
  const std::string name = fields::text_at(answer, "name");
  const bool is_removed = slack::child(answer, "cluster").is_null();
  const bool is_provider = answer.contains("channels");
  if (!options.json) {
    std::cout << (is_removed ? "Removed " : "Set ") << name << " for the cluster.\n";
    if (name == "webhook" && !is_removed)
      std::cout
          << "That is the provider that sends pages. A receiver of events is webhooks.NAME.\n";
    for (const auto& item : options.changes.items()) {
      if (item.value() == "") std::cout << "Removed its " << item.key() << ".\n";
    }
    print_wait(slack::child(answer, "wait"), options.wait);
  }
  if (is_overridden_by_file(name, slack::child(answer, "file"), options.changes)) {
    std::cerr << "Warning: this peer's config.json has "
              << (is_provider ? "paging." : "settings for ") << name
              << (name == kRetentionSection ? ", and the longer period applies"
                                            : ", which it uses instead")
              << ". Remove that there"
              << (is_removed ? "" : ", as with `muster settings move " + name + " --keep cluster`")
              << ".\n";
  } else if (is_removed && is_provider) {
    std::cerr << "Warning: nobody is paged through " << name
              << " now, except by peers whose files have it. `muster doctor` says whether people "
                 "depend on it.\n";
  } else if (is_removed) {
    std::cerr << "Warning: every peer stops using " << name
              << " now, unless its own file has it. `muster doctor` names such peers.\n";
  }
}

int list_sections(const SectionOptions& options, AdminClient& client, std::string_view path,
                  const std::string& heading) {
  const auto answer = client.ask("GET", path);
  if (!answer) return failed(answer.error(), client.failure());
  std::vector<std::vector<std::string>> rows{{heading, "set in", "settings"}};
  for (const nlohmann::json& one : slack::child(*answer, heading + 's')) {
    const std::string name = fields::text_at(one, "name");
    const nlohmann::json& file = slack::child(one, "file");
    const nlohmann::json& cluster = slack::child(one, "cluster");
    if (!file.is_null()) rows.push_back({name, "this peer's file", section_settings_text(file)});
    const auto section = find_setting_section(name);
    const bool is_used = file.is_null() || (section && section->mixes) || name == kRetentionSection;
    if (!cluster.is_null())
      rows.push_back({name, is_used ? "the cluster" : "the cluster (unused here)",
                      section_settings_text(cluster)});
    if (file.is_null() && cluster.is_null()) rows.push_back({name, "-", ""});
  }
  std::cout << (options.json ? slack::json_text(*answer) + '\n' : draw_rows(rows));
  return kDone;
}

}  // namespace node::cli
