#include "slack/fake/picture.h"

#include <gtest/gtest.h>

namespace {

TEST(FakePicture, LooksTheSameOnlyForTheSameBytes) {
  const auto fingerprint = [](const char* label) {
    return slack::fake::convert_picture(slack::fake::sample_picture(label)).picture.fingerprint;
  };
  EXPECT_EQ(fingerprint("a").size(), slack::kFingerprintBytes);
  EXPECT_TRUE(slack::looks_same(fingerprint("a"), fingerprint("a")));
  EXPECT_FALSE(slack::looks_same(fingerprint("a"), fingerprint("b")));
  EXPECT_NE(slack::fake::convert_picture("text").error, "");
}

TEST(FakePicture, SendsTheTokenOnlyForASlackFile) {
  slack::fake::SlackWebApi api("xoxb-1");
  const std::string image = slack::fake::sample_picture("a");
  const std::string url = api.files().put("/a", {image, true});
  EXPECT_EQ(fetch_picture(api, {}, {slack::PictureOrigin::kSlackFile, url}).picture.bytes, image);
  EXPECT_NE(fetch_picture(api, {}, {slack::PictureOrigin::kUser, url}).error, "");
}

}  // namespace
