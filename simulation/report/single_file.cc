#include "simulation/report/single_file.h"

#include <sodium.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <sstream>

#include "crdt/base/bytes.h"
#include "crdt/base/check.h"

namespace simulation {
namespace {

// Returns the path that `reference` names in the file at `from`.
std::string resolve_reference(const std::string& from, const std::string& reference) {
  return (std::filesystem::path(from).parent_path() / reference).lexically_normal().string();
}

std::string base64_of(std::string_view text) {
  constexpr int kVariant = sodium_base64_VARIANT_ORIGINAL;
  std::string encoded(sodium_base64_encoded_len(text.size(), kVariant), '\0');
  sodium_bin2base64(encoded.data(), encoded.size(), crdt::unsigned_data(text), text.size(),
                    kVariant);
  encoded.pop_back();  // The terminating zero.
  return encoded;
}

// Replaces the text between each `opening` and the next double quote with `replace(text)`.
template <class Replace>
void replace_quoted(std::string& text, std::string_view opening, Replace replace) {
  for (auto at = text.find(opening); at != std::string::npos; at = text.find(opening, at)) {
    at += opening.size();
    const std::size_t size = text.find('"', at) - at;
    text.replace(at, size, replace(text.substr(at, size)));
  }
}

}  // namespace

void WebFiles::add(const std::string& folder, std::span<const node::EmbeddedFile> files) {
  for (const node::EmbeddedFile& file : files) {
    files_.emplace(folder + "/" + std::string(file.path), file);
  }
}

std::string WebFiles::single_file(const std::string& path) const {
  std::string page(at(path).content);
  ImportMap imports;
  for (const std::string_view attribute : {" href=\"", " src=\""}) {
    replace_quoted(page, attribute, [&](const std::string& reference) {
      return data_url(resolve_reference(path, reference), imports);
    });
  }
  insert_after(page, R"(<script type="importmap">)", nlohmann::json{{"imports", imports}}.dump());
  return page;
}

const node::EmbeddedFile& WebFiles::at(const std::string& path) const {
  const auto found = files_.find(path);
  CHECK(found != files_.end());
  return found->second;
}

std::string WebFiles::data_url(const std::string& path, ImportMap& imports) const {
  const node::EmbeddedFile& file = at(path);
  const std::string content =
      path.ends_with(".js") ? link_module(path, imports) : std::string(file.content);
  return "data:" + std::string(node::media_type_of(file)) + ";base64," + base64_of(content);
}

// A module in a data URL cannot resolve relative imports, so each one becomes an import map key.
std::string WebFiles::link_module(const std::string& path, ImportMap& imports) const {
  const auto to_key = [&](const std::string& reference) {
    std::string key = resolve_reference(path, reference);
    const auto [entry, is_new] = imports.try_emplace(key);  // Added first, which ends a cycle.
    if (is_new) entry->second = data_url(key, imports);
    return key;
  };
  std::string linked;
  std::istringstream lines{std::string(at(path).content)};
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("import ") || line.starts_with("} from ")) {
      replace_quoted(line, " from \"", to_key);
    }
    linked.append(line).append("\n");
  }
  return linked;
}

void insert_after(std::string& page, std::string_view marker, std::string_view text) {
  const std::size_t at = page.find(marker);
  CHECK(at != std::string::npos);
  page.insert(at + marker.size(), text);
}

}  // namespace simulation
