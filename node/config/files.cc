#include "node/config/files.h"

#include <cstdlib>

#include "node/os/log.h"
#include "node/os/text_file.h"

namespace node {

std::string SecretSource::absence() const {
  if (file.empty()) return name() + " is not set";
  return file + (is_missing_file(file) ? " is missing" : " is empty");
}

bool is_missing_file(const std::string& path) {
  std::error_code error;
  return !std::filesystem::exists(path, error) && !error;
}

std::string ConfigFiles::path(const std::string& text) const {
  return text.empty() ? text : (folder_ / text).lexically_normal().string();
}

SecretSource ConfigFiles::source(ConfigReader& section, const std::string& name) const {
  const std::string file = path(section.text_or(name + "_file", ""));
  const std::string variable = section.text_or(name + "_env", "");
  if (!file.empty() && !variable.empty()) {
    section.fail(name + "_file", "expected this or " + name + "_env, and not both");
  }
  return {section.place_of(name + (variable.empty() ? "_file" : "_env")), file, variable};
}

std::string ConfigFiles::read(const SecretSource& source, std::string_view hint) {
  if (source.file.empty()) {
    const char* value = std::getenv(source.variable.c_str());
    return std::string(without_padding(value == nullptr ? "" : value));
  }
  const auto file = read_text_file(source.file);
  if (!file) {
    fail(source.key, file.error().message + std::string(is_missing_file(source.file) ? hint : ""));
    return "";
  }
  if (file->world_readable) {
    config_.warnings.push_back("every user of this machine can read " + source.file +
                               "; chmod 600 it");
  }
  config_.files.push_back(source.file);
  return std::string(without_padding(file->text));
}

std::string ConfigFiles::require(const SecretSource& source, std::string_view hint) {
  std::string secret = read(source, hint);
  if (secret.empty()) fail(source.key, source.absence() + std::string(hint));
  return secret;
}

std::string ConfigFiles::require_line(const SecretSource& source, std::string_view hint) {
  std::string secret = require(source, hint);
  if (escape_control(secret) != secret) {
    fail(source.key, source.name() + " must contain only the secret, as one line of UTF-8");
  }
  return secret;
}

void ConfigFiles::run_deferred() {
  for (const auto& step : deferred_) {
    if (!root_.failed()) step();
  }
}

}  // namespace node
