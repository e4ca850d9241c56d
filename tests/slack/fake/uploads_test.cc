#include "slack/fake/channels/uploads.h"

#include "tests/slack/fake/fixture.h"

namespace {

class FakeUploads : public tests::FakeSlackTest {
 protected:
  Json complete(const Json& started, const std::string& channel) {
    const Json arguments{{"files", Json::array({{{"id", started["file_id"]}}})},
                         {"channel_id", channel},
                         {"initial_comment", "Here it is"}};
    return Json::parse(api.perform(now, "files.completeUploadExternal", arguments.dump()).body);
  }
};

TEST_F(FakeUploads, SharesAFileOnceAfterItsBytesArrived) {
  const Json started = form("files.getUploadURLExternal", "filename=a.md&length=3");
  const std::string url = started["upload_url"];
  EXPECT_EQ(complete(started, "DU1")["error"], "file_not_found");
  EXPECT_EQ(api.post(now, url, "toolong").status, 400);
  EXPECT_EQ(api.perform(now, "upload_url", "# A", {}, {}, url).status, 200);
  EXPECT_EQ(complete(started, "U1")["error"], "channel_not_found");
  EXPECT_EQ(complete(started, "DU1")["ok"], true);
  EXPECT_EQ(complete(started, "DU1")["error"], "file_not_found");
  EXPECT_EQ(api.post(now, url, "# B").status, 404);
  const slack::fake::ChannelMessage& message = api.direct_messages("U1").at(0);
  EXPECT_EQ(message.text, "Here it is");
  EXPECT_EQ(message.files.at(0).name, "a.md");
  EXPECT_EQ(message.files.at(0).bytes, "# A");
}

TEST_F(FakeUploads, RefusesAnEmptyFile) {
  EXPECT_EQ(form("files.getUploadURLExternal", "filename=a&length=0")["error"],
            "invalid_arguments");
}

}  // namespace
