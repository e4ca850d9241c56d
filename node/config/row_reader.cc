#include <algorithm>
#include <string>
#include <utility>

#include "node/config/base_url.h"
#include "node/config/sections.h"
#include "slack/base/text/ascii.h"

namespace node {
namespace {

class FileConfigServices final : public slack::ConfigServices {
 public:
  explicit FileConfigServices(ConfigFiles& files) : files_(files) {}

  void secret(slack::ValueReader& section, const std::string& name, bool required,
              UseSecret use) override {
    files_.defer([&files = files_, source = files_.source(section, name), name, required,
                  use = std::move(use)] {
      if (required && !source.is_set()) {
        return files.fail(source.key, "expected this or " + name + "_env");
      }
      const std::string text = required ? files.require(source) : files.read_optional(source);
      if (text.empty()) return;
      files.note_file_name(source, text);
      const auto used = use(text);
      if (!used) files.fail(source.key, source.name() + ": " + used.error().message);
    });
  }

  std::string url(slack::ValueReader& section) override {
    const std::string text(slack::trim(section.text("url")));
    const bool allow_http = section.flag_or("allow_http", false);
    const auto base = parse_base_url(text.substr(0, text.find('?')));
    const auto unsafe = [](char c) { return c <= ' ' || c >= 0x7f || c == '#'; };
    const std::size_t scheme_end = text.find("://");
    if (!base || scheme_end == std::string::npos || std::ranges::any_of(text, unsafe)) {
      section.fail("url",
                   "expected a URL such as https://host.example.com/path, without a user name, a "
                   "fragment or spaces");
      return "";
    }
    if (!base->secure && !allow_http) {
      section.fail("url", "must use https:// unless the host is loopback or allow_http is true");
    }
    return slack::to_lower(text.substr(0, scheme_end)) + text.substr(scheme_end);
  }

 private:
  ConfigFiles& files_;
};

}  // namespace

void read_rows(const ConfigSection& section, slack::ValueReader& value, ConfigFiles& files,
               const slack::SettingOwners& owners) {
  FileConfigServices services(files);
  slack::read_section(section, value, services, owners);
}

}  // namespace node
