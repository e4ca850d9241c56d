#include "node/demo/interpreter/profiles.h"

namespace node::cli {

DemoProfiles::DemoProfiles(ChatBackend& backend, const Cast& cast)
    : backend_(backend), cast_(cast), photos_(backend.photos()) {
  backend_.with_slack([&](ChatBackend::Workspace& workspace) {
    for (const std::string_view name : kDemoUsers) {
      const bool ann = name == "ann";
      workspace.users().add({.id = user_id_of(name),
                             .name = std::string(name),
                             .photo = ann ? photos_.at("ann.jpg") : "",
                             .admin = ann,
                             .handle = std::string(name),
                             .real_name = std::string(name)});
    }
    workspace.directory().at(channel_id_of(kDemoAnnouncements)).name = kDemoAnnouncements;
  });
}

std::string DemoProfiles::draw_profile(const std::string& user) const {
  slack::fake::SlackUser profile;
  backend_.with_slack(
      [&](ChatBackend::Workspace& workspace) { profile = workspace.users().at(id_of(user)); });
  std::string photo = profile.photo.empty() ? "default avatar" : "custom";
  for (const auto& [file, bytes] : photos_) {
    if (bytes == profile.photo) photo = file;
  }
  return "name: " + profile.name + " · photo: " + photo +
         " · status: " + (profile.emoji.empty() ? "none" : profile.emoji);
}

std::string DemoProfiles::photo_or_text(const std::string& text) const {
  const auto photo = photos_.find(text);
  return photo == photos_.end() ? text : photo->second;
}

}  // namespace node::cli
