#include "slack/features/paging/config.h"

#include "slack/base/text/console_path.h"
#include "slack/features/paging/providers/readers.h"

namespace slack::paging {
namespace {

void load_paging(ValueReader& section, ConfigServices& services, const SettingOwners& owners) {
  auto& settings = owners.of<PagingSettings>();
  settings.public_url = std::string(without_console_path(settings.public_url));
  const std::string& url = settings.public_url;
  const bool valid = (url.starts_with("https://") || url.starts_with("http://")) &&
                     is_printable_word(url) && url.find_first_of("@?#") == std::string::npos;
  if (!url.empty() && !valid) {
    section.fail("public_url", "expected a URL such as https://muster.example.com");
  }
  for (const ConfigSection* one : provider_sections()) {
    ValueReader given = section.object(one->name);
    read_section(*one, given, services, {nullptr, {&settings.providers[one->name]}});
  }
}

}  // namespace

const ConfigSection* config_section() {
  static const ConfigSection kSection = [] {
    ConfigSection section{"paging", {links_url_setting()}, load_paging};
    for (const ConfigSection* part : provider_sections()) section.parts.push_back(*part);
    return section;
  }();
  return &kSection;
}

}  // namespace slack::paging
