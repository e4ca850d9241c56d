#include "node/cli/data/settings_files.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "node/admin/apply_plan.h"
#include "node/os/named_file.h"
#include "slack/base/json/json_file.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/features.h"

namespace node::cli {
namespace {

constexpr std::size_t kSettingsFileMebibytesMax = 16;  // With comments, and perhaps in UTF-16.

// Nothing that cannot be read is skipped, because --prune would delete what it defines.
crdt::Result<void> find_settings_files(const std::filesystem::path& folder,
                                       std::vector<std::string>& files) {
  namespace fs = std::filesystem;
  std::error_code error;
  fs::path current = folder;
  for (fs::recursive_directory_iterator at(folder, fs::directory_options::follow_directory_symlink,
                                           error);
       !error && at != fs::recursive_directory_iterator(); at.increment(error)) {
    current = at->path();
    if (current.filename().string().starts_with('.')) {
      at.disable_recursion_pending();
      continue;
    }
    const fs::file_status status = at->status(error);
    if (error) break;
    const std::string extension = slack::to_lower(current.extension().string());
    if (is_regular_file(status) &&
        (extension == ".yaml" || extension == ".yml" || extension == ".json"))
      files.push_back(current.lexically_normal().string());
  }
  if (error) return crdt::Error("cannot read " + current.string() + ": " + error.message());
  if (files.empty()) return crdt::Error(folder.string() + " has no .yaml, .yml or .json file");
  std::ranges::sort(files);
  return {};
}

bool has_named_entries(std::string_view section) {
  return std::ranges::any_of(slack::app_hooks().shared_keys, [&](const slack::SharedKey& key) {
    return key.section == section && key.is_family();
  });
}

}  // namespace

crdt::Result<SettingsFiles> SettingsFiles::read(const std::string& path) {
  std::vector<std::string> files;
  if (std::error_code ignored; path == "-" || !std::filesystem::is_directory(path, ignored)) {
    files.push_back(path);
  } else if (const auto found = find_settings_files(path, files); !found) {
    return found.error();
  }
  SettingsFiles all;
  for (const std::string& file : files) {
    if (const auto added = all.add(file); !added) return added.error();
  }
  if (slack::json_text(all.merged_).size() <= kApplyFileBytesMax) return all;
  return crdt::Error(path + " has more than " + std::to_string(kApplyFileBytesMax >> 20) +
                     " MiB of JSON; apply it in several parts");
}

crdt::Result<void> SettingsFiles::add(const std::string& file) {
  const auto text = read_text_input(file, kSettingsFileMebibytesMax);
  if (!text) return text.error();
  const std::string& name = names_.emplace_back(file == "-" ? "standard input" : file);
  slack::PathLines lines;
  auto parsed = slack::parse_edited_file(*text, &lines);
  if (!parsed) return crdt::Error(name + ": " + parsed.error().message);
  if (parsed->is_null()) return crdt::Error(name + ": the file is empty");
  if (!parsed->is_object()) return crdt::Error(name + ": $: expected an object");

  // What a merge key has copied has no line of its own.
  const auto claim = [&](const std::string& path, const std::string& parent) -> crdt::Result<void> {
    const Place place{names_.size() - 1, lines.contains(path) ? lines[path] : lines[parent]};
    const auto [first, is_new] = definitions_.emplace(path, place);
    places_[path] = place;
    if (is_new) return {};
    return crdt::Error(crdt::concat(text_of(place), ": ", path, ": this is also defined in ",
                                    text_of(first->second)));
  };
  for (auto& [section, value] : parsed->items()) {
    const std::string path = "$." + section;
    if (section.starts_with("x-") || (section == "version" && value == 1)) continue;
    if (!has_named_entries(section)) {
      if (const auto claimed = claim(path, "$.<<"); !claimed) return claimed;
      merged_[section] = std::move(value);
      continue;
    }
    if (!value.is_object()) {
      return crdt::Error(crdt::concat(text_of({names_.size() - 1, lines[path]}), ": ", path, ": ",
                                      kExpectedNamedEntries));
    }
    nlohmann::json& entries = *merged_.emplace(section, nlohmann::json::object()).first;
    for (auto& [entry, settings] : value.items()) {
      if (const auto claimed = claim(crdt::concat(path, ".", entry), path); !claimed)
        return claimed;
      entries[entry] = std::move(settings);
    }
    lines.erase(path);  // The section belongs to no single file.
  }
  for (const auto& [path, line] : lines) places_.emplace(path, Place{names_.size() - 1, line});
  return {};
}

std::string SettingsFiles::text_of(const Place& place) const {
  return names_.at(place.file) + (place.line == 0 ? "" : ": line " + std::to_string(place.line));
}

std::string SettingsFiles::located(const std::string& message) const {
  std::string_view path = std::string_view(message).substr(0, message.find(": "));
  for (; path.starts_with("$."); path = path.substr(0, path.find_last_of(".["))) {
    if (const auto found = places_.find(path); found != places_.end())
      return text_of(found->second) + ": " + message;
  }
  return message;
}

}  // namespace node::cli
