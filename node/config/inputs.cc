#include "node/config/inputs.h"

#include <algorithm>

#include "node/config/files.h"

namespace node {
namespace {

std::string result_of_read(const crdt::Result<TextFile>& file) {
  return file ? "text " + file->text : "error " + file.error().message;
}

}  // namespace

crdt::Result<TextFile> ConfigInputs::read(const std::string& path) {
  if (!results_.contains(path)) {
    const auto file = read_text_file(path);
    results_[path] = result_of_read(file);
    if (!file && is_missing_file(path)) missing_.insert(path);
    if (file && file->world_readable) world_readable_.insert(path);
  }
  const std::string& result = results_.at(path);
  const std::string text = result.substr(result.find(' ') + 1);
  if (result.starts_with("error ")) return crdt::Error(text);
  return TextFile{text, world_readable_.contains(path)};
}

bool ConfigInputs::is_missing(const std::string& path) {
  return !read(path) && missing_.contains(path);
}

bool ConfigInputs::changed() const {
  return std::ranges::any_of(results_, [](const auto& entry) {
    return result_of_read(read_text_file(entry.first)) != entry.second;
  });
}

}  // namespace node
