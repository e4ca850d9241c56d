#include "node/config/files.h"

#include <cstdlib>

#include "gossip/crypto/secret_fingerprint.h"
#include "node/config/member_secrets.h"
#include "node/os/log.h"
#include "node/os/secret_text.h"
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

SecretSource ConfigFiles::source(slack::ValueReader& section, const std::string& name) const {
  const std::string file = path(section.text_or(name + "_file", ""));
  const std::string variable = section.text_or(name + "_env", "");
  if (!file.empty() && !variable.empty()) {
    section.fail(name + "_file", "cannot be combined with " + name + "_env");
  }
  const auto shared = shared_.find(section.path_of(name));
  return {section.path_of(name + (variable.empty() ? "_file" : "_env")), file, variable,
          shared == shared_.end() ? "" : shared->second};
}

std::string ConfigFiles::read(const SecretSource& source, std::string_view hint) {
  if (!source.shared.empty()) {
    record_contents(source.key, source.shared);
    return clean(source, source.shared);
  }
  if (source.file.empty()) {
    const char* value = std::getenv(source.variable.c_str());
    if (value == nullptr) inputs_.note_unset(source.variable);
    return clean(source, value == nullptr ? "" : value);
  }
  const auto file = inputs_.read(source.file);
  if (!file) {
    fail(source.key, file.error().message + std::string(is_missing_file(source.file) ? hint : ""));
    return "";
  }
  if (file->world_readable) {
    config_.warnings.push_back("every user of this machine can read " + source.file +
                               "; run chmod 600 on it");
  }
  record_contents(source.key, file->text);
  return clean(source, file->text);
}

void ConfigFiles::note_file_name(const SecretSource& source, std::string_view secret) {
  if (!source.file.empty())
    config_.secret_files[file_name_key(secret)] = std::filesystem::path(source.file).filename();
}

std::string ConfigFiles::clean(const SecretSource& source, std::string_view text) {
  auto secret = clean_secret(text);
  if (secret && !secret->empty()) secrets_[source.key.substr(0, source.key.rfind('_'))] = *secret;
  if (secret) return *std::move(secret);
  fail(source.key, source.name() + ": " + secret.error().message);
  return "";
}

std::string ConfigFiles::read_optional(const SecretSource& source) {
  if (!source.is_set()) return "";
  return source.file.empty() || !inputs_.is_missing(source.file) ? read(source) : "";
}

void ConfigFiles::watch(std::string_view key, const std::string& file) {
  if (const auto contents = inputs_.read(file)) record_contents(key, contents->text);
}

void ConfigFiles::record_contents(std::string_view key, std::string_view text) {
  const std::uint64_t fingerprint = gossip::secret_fingerprint(without_padding(text));
  if (fingerprint != 0) root_.record(key, std::to_string(fingerprint));
}

std::string ConfigFiles::require(const SecretSource& source, std::string_view hint) {
  std::string secret = read(source, hint);
  if (secret.empty()) fail(source.key, source.absence() + std::string(hint));
  return secret;
}

std::string ConfigFiles::require_line(const SecretSource& source, std::string_view hint) {
  std::string secret = require(source, hint);
  check_line(source, secret);
  return secret;
}

void ConfigFiles::check_line(const SecretSource& source, std::string_view secret) {
  if (escape_control(secret) != secret) {
    fail(source.key, source.name() + " must contain only the secret, as one line of UTF-8");
  }
}

void ConfigFiles::run_deferred() {
  for (const auto& step : deferred_) {
    if (!root_.failed()) step();
  }
}

}  // namespace node
