#include "node/demo/prompt/profiles.h"

#include "node/demo/prompt/people.h"
#include "node/demo/prompt/photos.h"

namespace node::cli {

DemoProfiles::DemoProfiles(DemoSlack& slack) : fake_slack(slack), photo_files(paint_demo_photos()) {
  fake_slack.with([&](DemoSlack::Workspace& workspace) {
    for (const std::string_view name : kDemoUsers) {
      const bool ann = name == "ann";
      workspace.users().add({.id = user_id_of(name),
                             .name = std::string(name),
                             .photo = ann ? photo_files.at("ann.jpg") : "",
                             .admin = ann,
                             .handle = std::string(name),
                             .real_name = std::string(name)});
    }
    workspace.directory().at(channel_id_of(kDemoAnnouncements)).name = kDemoAnnouncements;
  });
}

std::string DemoProfiles::draw_profile(const std::string& user) const {
  const slack::fake::SlackUser profile = fake_slack.profile(user_id_of(user));
  std::string photo = profile.photo.empty() ? "default avatar" : "custom";
  for (const auto& [file, bytes] : photo_files) {
    if (bytes == profile.photo) photo = file;
  }
  return "name: " + profile.name + " · photo: " + photo +
         " · status: " + (profile.emoji.empty() ? "none" : profile.emoji);
}

std::string DemoProfiles::photo_or_text(const std::string& text) const {
  const auto photo = photo_files.find(text);
  return photo == photo_files.end() ? text : photo->second;
}

}  // namespace node::cli
