#include "node/admin/settings/own.h"

#include "node/admin/settings/form.h"
#include "node/admin/settings/provider_form.h"
#include "node/admin/settings/store.h"
#include "slack/base/text/comma_list.h"

namespace node {
namespace {

slack::Finding broken_settings_finding(const std::string& name, const std::string& problem) {
  return {"broken-settings", crdt::concat("The cluster's settings for ", name, " ", problem),
          "Check them with `muster settings list`, and set them again with `muster settings set " +
              name + '`'};
}

// Each peer may have a heartbeat of its own.
slack::Finding override_finding(const std::string& name, const std::vector<std::string>& keys) {
  return {"overridden-settings",
          crdt::concat("This peer's file differs from the cluster's settings for ", name, " in ",
                       slack::comma_list(keys),
                       name == kRetentionSection ? ". The longer period applies"
                                                 : ". The peer uses its file"),
          crdt::concat("Run `muster settings move ", name,
                       "` on this peer, with `--keep cluster` or `--keep file`"),
          name != "heartbeat"};
}

}  // namespace

SettingForms forms_in_file(const ReplicaConfig& config) {
  SettingForms forms = config.app.of<OwnSettings>().forms;
  forms.merge(provider_forms(config.app));
  return forms;
}

slack::Findings review_own_settings(const ReplicaConfig& config) {
  const auto& own = config.app.of<OwnSettings>();
  const auto& shared = config.app.of<SharedSettings>();
  slack::Findings findings;
  for (const auto& [name, problem] : shared.problems) {
    if (!find_provider_section(name)) findings.push_back(broken_settings_finding(name, problem));
  }
  for (const auto& [name, why] : own.unusable)
    findings.push_back(broken_settings_finding(name, "cannot be used by this peer: " + why));
  for (const auto& [name, form] : own.forms) {
    const auto keys =
        overridden_keys(find_setting_section(name).value(), form, form_in(shared.forms, name));
    if (!keys.empty()) findings.push_back(override_finding(name, keys));
  }
  for (const auto& [name, why] : own.unstored) {
    findings.push_back(
        {"unstored-settings",
         crdt::concat("The cluster lacks the settings for ", name, " from `muster setup`: ", why),
         crdt::concat("Remove the cause; the peer keeps trying. To discard them, delete ", name,
                      ".pending in its data directory")});
  }
  if (own.lacks_slack_secret) {
    findings.push_back({"no-slack-secret",
                        "Neither this peer's file nor the cluster has a signing secret or an "
                        "app-level token, so the peer serves no requests from Slack",
                        "Run `muster setup`, or `muster settings set slack enabled=false`"});
  }
  return findings;
}

}  // namespace node
