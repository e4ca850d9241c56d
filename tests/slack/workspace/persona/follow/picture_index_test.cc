#include "slack/workspace/persona/follow/picture_index.h"

#include <gmock/gmock.h>

#include "crdt/base/rng.h"
#include "slack/fake/bucket.h"
#include "tests/support/case_count.h"

namespace slack::persona {
namespace {

// Returns the number of requests.
int list_bucket(PictureIndex& index, const fake::Bucket& bucket) {
  int requests = 0;
  index.restart();
  for (; const auto read = index.next_read(); ++requests) {
    const HttpResult page = bucket.read({.read = read});
    page.error.empty() ? index.add(page) : index.refuse(page.error);
  }
  return requests;
}

TEST(FollowedPictures, AreFoundByNameAndByLink) {
  fake::Bucket bucket;
  for (const char* key : {"p/U1/a.png", "p/a.png", "p/b.JPG", "p/u1/c.gif", "shared/é.png"})
    bucket.objects[key] = key;
  const auto located = [&](const std::string& picture) {
    PictureIndex index({"personas", "p/users.json"}, {"", {{"U1", {{":x:", {"", picture}}}}}});
    list_bucket(index, bucket);
    const LocatedPicture found = index.locate("U1", picture);
    return found.url + found.error;
  };
  for (const char* picture : {"a", "a.png", "./a.png", "U1\\a.png", "s3://personas/p/U1/a.png",
                              "https://personas.s3.amazonaws.com/p/U1/a.png?x=1"}) {
    EXPECT_EQ(located(picture), "s3://personas/p/U1/a.png") << picture;
  }
  EXPECT_EQ(located("b"), "s3://personas/p/b.JPG");
  EXPECT_EQ(located("c"), "s3://personas/p/u1/c.gif");
  EXPECT_EQ(located("../shared/é.png"), "s3://personas/shared/é.png");
  EXPECT_EQ(located("https://a.test/a.png"), "https://a.test/a.png");
  EXPECT_EQ(located(""), "");
  EXPECT_EQ(located("d"), R"(there is no picture "d" in s3://personas/p/U1/ or s3://personas/p/)");
  EXPECT_EQ(located("s3://personas/d.png"), "s3://personas/d.png does not exist");
  EXPECT_THAT(located("s3://other/d.png"), testing::HasSubstr("NoSuchBucket"));
}

TEST(FollowedPictures, SkipTheLogsInTheirBucket) {
  fake::Bucket bucket{.objects = {{"U1/a.png", "a"}, {"z.png", "z"}}, .page_size = 10};
  for (int i = 0; i < 1'000; ++i) bucket.objects["muster/logs/" + std::to_string(i)];
  PictureIndex index({"personas", "users.json"},
                     {"", {{"U1", {{":a:", {"", "a"}}, {":z:", {"", "z"}}}}}});
  EXPECT_EQ(list_bucket(index, bucket), 2);
  EXPECT_EQ(index.locate("U1", "z").url, "s3://personas/z.png");
  EXPECT_TRUE(index.take_change());
  bucket.objects["muster/logs/new"];
  list_bucket(index, bucket);
  EXPECT_FALSE(index.take_change());
  bucket.objects["z.png"] = "other";
  list_bucket(index, bucket);
  EXPECT_TRUE(index.take_change());
}

TEST(FollowedPictures, DoNotDependOnThePageSize) {
  crdt::Rng rng(crdt::Rng::Seed{1});
  for (std::uint64_t round = 0; round < tests::case_count(300u, 20'000u); ++round) {
    const auto draw_name = [&] {
      const std::vector<std::string> parts = {"a", "b", "-", " a", ".", "/a", "é", ".png"};
      std::string name = "a";
      for (std::uint64_t i = rng.below(4); i > 0; --i) name += parts[rng.below(parts.size())];
      return name;
    };
    fake::Bucket bucket;
    UsersFile file;
    for (int i = 0; i < 30; ++i) bucket.objects[(i % 2 == 0 ? "U1/" : "") + draw_name()];
    for (int i = 0; i < 8; ++i) file.users["U1"][std::to_string(i)].picture = draw_name();
    PictureIndex whole({"personas", "users.json"}, file);
    PictureIndex paged = whole;
    ASSERT_EQ(list_bucket(whole, bucket), 1);
    bucket.page_size = 1 + rng.below(3);
    list_bucket(paged, bucket);
    for (const auto& [emoji, pair] : file.users["U1"])
      ASSERT_EQ(paged.locate("U1", pair.picture).url, whole.locate("U1", pair.picture).url)
          << round;
  }
}

TEST(FollowSource, IsAUrlOrAnObject) {
  const auto parsed = [](std::string_view json) {
    return parse_input(json, read_follow_source).value();
  };
  for (const char* url : {R"(" S3://team-a ")", R"("s3://team-a/")", R"("s3://team-a/users.json")"})
    EXPECT_EQ(parsed(url), (FollowSource{"team-a", "users.json"})) << url;
  EXPECT_EQ(parsed(R"({"follow": "s3://abc/d e/", "team": "t1", "every_seconds": 5})"),
            (FollowSource{"abc", "d e/users.json", "T1", std::chrono::seconds(5)}));
  EXPECT_EQ(parsed("null"), std::nullopt);
  EXPECT_EQ(parsed("{}"), std::nullopt);
  for (const auto& [json, error] : std::map<std::string, std::string>{
           {R"("https://abc/users.json")", "s3://bucket/users.json"},
           {R"("s3://a b/users.json")", "s3://bucket/users.json"},
           {R"({"folow": "s3://abc"})", "follow"},
           {R"({"team": "T1"})", "$.follow"},
           {R"({"follow": "s3://abc", "team": "acme"})", "$.team"},
           {R"({"follow": "s3://abc", "every_seconds": 0})", "$.every_seconds"},
           {"[]", "object"}}) {
    EXPECT_THAT(parse_input(json, read_follow_source).error().message, testing::HasSubstr(error))
        << json;
  }
}

}  // namespace
}  // namespace slack::persona
