// Published test vectors for the two Noise patterns that links use.
//
// All values are hexadecimal. Messages 1 to 3 are the handshake. The sides then alternate, starting
// with the responder.
//
// Source: the cacophony test vectors of the Noise Protocol Framework, as published with
// mcginty/snow in tests/vectors/cacophony.txt (Apache-2.0 or MIT).
#pragma once

#include <array>
#include <string_view>

namespace gossip {

struct NoiseVectorMessage {
  std::string_view payload;
  std::string_view ciphertext;
};

struct NoiseVector {
  std::string_view protocol_name;
  std::string_view prologue;
  std::string_view pre_shared_key;  // Empty if the pattern has none.
  std::string_view initiator_static;
  std::string_view initiator_ephemeral;
  std::string_view responder_static;
  std::string_view responder_ephemeral;
  std::string_view handshake_hash;
  std::array<NoiseVectorMessage, 6> messages;
};

inline constexpr NoiseVector kNoiseVectors[] = {
    {
        .protocol_name = "Noise_XX_25519_ChaChaPoly_BLAKE2b",
        .prologue = "4a6f686e2047616c74",
        .pre_shared_key = "",
        .initiator_static = "e61ef9919cde45dd5f82166404bd08e38bceb5dfdfded0a34c8df7ed542214d1",
        .initiator_ephemeral = "893e28b9dc6ca8d611ab664754b8ceb7bac5117349a4439a6b0569da977c464a",
        .responder_static = "4a3acbfdb163dec651dfa3194dece676d437029c62a408b4c5ea9114246e4893",
        .responder_ephemeral = "bbdb4cdbd309f1a1f2e1456967fe288cadd6f712d65dc7b7793d5e63da6b375b",
        .handshake_hash =
            "8cf47d7b3cb5804c0109d48e8bcdbee2cbb65687d8ea2c92994ca361fb86151ad93627b98936cbb3"
            "2de56e8abb21def3925011ac3e35db9cbeea73ab9a4392c2",
        .messages = {{
            {"4c756477696720766f6e204d69736573",
             "ca35def5ae56cec33dc2036731ab14896bc4c75dbb07a61f879f8e3afa4c79444c7564776967207"
             "66f6e204d69736573"},
            {"4d757272617920526f746862617264",
             "95ebc60d2b1fa672c1f46a8aa265ef51bfe38e7ccb39ec5be34069f1448088430505b6745ce64a5"
             "f33f0e8e3b83f11ce8802bca507f4f2d8b564dbe277e1966116e132faa2dfd70b8b077b9f94b913"
             "df5056ae1319469b824a98d54bbaa82c325595587064f978c4b6d104f7596e6f"},
            {"462e20412e20486179656b",
             "99579e1c1ee15e422a57ddd6b16d37087b17558e8369c18991b4b2ca3a824abf904cdcf5458b543"
             "1a75af034ca9e9b982de039eaaf156775e2d580cd4e5ebae89c3f8cb2594b556d8a8169"},
            {"4361726c204d656e676572", "fc56eea290b3f3a21aac0c70cd5787b5ee99be37d2f4d751329b55"},
            {"4a65616e2d426170746973746520536179",
             "bb31c9da10d5639a4cdb88a12f5c61de41bbc7df09bf75d94f8184fe4157f5c68f"},
            {"457567656e2042f6686d20766f6e2042617765726b",
             "f6199cadb152fb27f82be0a0891ec76a33598ae92a46cab2fb5a8ed5bf48b7f267f8370af7"},
        }},
    },
    {
        .protocol_name = "Noise_XXpsk3_25519_ChaChaPoly_BLAKE2b",
        .prologue = "4a6f686e2047616c74",
        .pre_shared_key = "54686973206973206d7920417573747269616e20706572737065637469766521",
        .initiator_static = "e61ef9919cde45dd5f82166404bd08e38bceb5dfdfded0a34c8df7ed542214d1",
        .initiator_ephemeral = "893e28b9dc6ca8d611ab664754b8ceb7bac5117349a4439a6b0569da977c464a",
        .responder_static = "4a3acbfdb163dec651dfa3194dece676d437029c62a408b4c5ea9114246e4893",
        .responder_ephemeral = "bbdb4cdbd309f1a1f2e1456967fe288cadd6f712d65dc7b7793d5e63da6b375b",
        .handshake_hash =
            "46b5997dfa51492ae9be5b611748455e83aebdbc2ea3c47d264ec6dd408cc076e962ff056890c603"
            "98fe3e7a430bbe057f34383a84df9ff99391266dcfd638b0",
        .messages = {{
            {"4c756477696720766f6e204d69736573",
             "ca35def5ae56cec33dc2036731ab14896bc4c75dbb07a61f879f8e3afa4c79440aa831d1e3bbd16"
             "bd7ffda87e9f7b6eeca2510006499a573ac27af3392ed1b69"},
            {"4d757272617920526f746862617264",
             "95ebc60d2b1fa672c1f46a8aa265ef51bfe38e7ccb39ec5be34069f14480884381a78489d56c9e2"
             "ac962826f25684980b25244dbfd505b7d903a94d4f4fd84004a1c7fbe94d686bc4c1f67259364f6"
             "f2a41cb40bf5198b9b3975be2cdd49d3e065a554e12c477d82029fabc6555bc1"},
            {"462e20412e20486179656b",
             "291dfeff6eff386e29adb0bdbd5a1ae9e09de4449c8695d109adcb63e80e489555792a3e9150eff"
             "75d6d45571f824ed231173cb66e31e7da914241f86d0cbb678335ffe768a7445d2f5bc1"},
            {"4361726c204d656e676572", "6579dd60eb5e6a8b29dd60004289f5d3c2f69fcdbf683a869f59a8"},
            {"4a65616e2d426170746973746520536179",
             "24715fd39c3c7606e81b26e69e47b54d043d9d87c512f9417bae51ab48ebb17722"},
            {"457567656e2042f6686d20766f6e2042617765726b",
             "e49194a013d873712318643acbf0e3851086326bb168c500a766439ff543a7a1e2deb3215c"},
        }},
    },
};

}  // namespace gossip
