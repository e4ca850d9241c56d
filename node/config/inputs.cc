#include "node/config/inputs.h"

#include <algorithm>

namespace node {
namespace {

std::string result_of_read(const crdt::Result<TextFile>& file) {
  return file ? "text " + file->text : "error " + file.error().message;
}

}  // namespace

crdt::Result<TextFile> ConfigInputs::read(const std::string& path) {
  auto file = read_text_file(path);
  results_[path] = result_of_read(file);
  return file;
}

bool ConfigInputs::changed() const {
  return std::ranges::any_of(results_, [](const auto& entry) {
    return result_of_read(read_text_file(entry.first)) != entry.second;
  });
}

}  // namespace node
